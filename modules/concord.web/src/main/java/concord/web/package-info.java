/// The HTTP server and its API, with one class per group of routes.
package concord.web;
