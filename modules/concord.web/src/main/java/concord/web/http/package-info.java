/// HTTP routing, requests and responses. Depends on Helidon, but on no store operation.
///
/// A handler receives an [Exchange] and returns an [Answer]. Exceptions are converted to a
/// [Failure], and then to an error envelope, in one place.
package concord.web.http;
