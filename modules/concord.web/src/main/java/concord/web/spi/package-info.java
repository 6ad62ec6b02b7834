/// The way for an application to add gRPC services to the port of its member.
package concord.web.spi;
