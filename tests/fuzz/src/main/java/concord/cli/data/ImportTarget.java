package concord.cli.data;

import concord.fuzz.Inputs;
import concord.fuzz.Target;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The files of `concord import`. A file is read, or refused with a message.
public final class ImportTarget implements Target {

    private static final List<String> FILES =
            List.of(
                    """
                    {"key":"a","value":{"b":[1]},"ttl":30,"revision":2}
                    {"key":"/w==","key_encoding":"base64","value":"AA==","encoding":"base64",\
                    "expires_at":"2030-01-01T00:00:00Z"}
                    """,
                    """
                    {"header":{"revision":9},"kvs":[{"key":"YQ==","mod_revision":2,"value":"MQ==",\
                    "lease":7}],"more":false,"count":1}
                    """,
                    "[{\"key\":\"a\",\"flags\":0,\"value\":\"aGk=\"}]",
                    "{\"status\":\"ok\",\"data\":{\"entries\":[{\"key\":\"a\",\"value\":1}]}}",
                    "sep=;\r\nkey;value;ttl\r\na;\"x \"\"y\"\"\";60\r\n",
                    "key,value,expires_at\na,1,2030-01-01T00:00:00Z\n");

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        FILES.forEach(file -> seeds.add(Inputs.chosen(0, Inputs.utf8(file))));
        seeds.add(Inputs.chosen(1, Inputs.gzip(Inputs.utf8(FILES.getFirst()))));
        seeds.add(Inputs.chosen(4, FILES.getLast().getBytes(StandardCharsets.UTF_16)));
        return seeds;
    }

    @Override
    public void accept(byte[] input) {
        int flags = Inputs.way(input, 8);
        var options =
                new ImportedLine.Options(
                        Optional.of("p/").filter(_ -> (flags & 1) != 0),
                        (flags & 3) == 3,
                        (flags & 4) != 0);
        ImportSurvey survey = new ImportSurvey();
        try {
            ImportSource source = ImportSource.of(new ByteArrayInputStream(Inputs.rest(input)));
            for (byte[] json = source.next(); json != null; json = source.next()) {
                var _ = ImportedLine.parse(json, options, survey);
            }
            var _ = survey.incompleteness();
        } catch (IOException | ImportedLine.WrongException refused) {
            // as it should be
        }
    }
}
