/// The web console that a server offers at /console.
module concord.console {}
