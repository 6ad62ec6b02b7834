/// An application that embeds a Concord store and needs no server.
module example.embedded {
    requires concord.core;

    opens example.embedded to
            com.fasterxml.jackson.databind; // Jackson writes and reads the record Book
}
