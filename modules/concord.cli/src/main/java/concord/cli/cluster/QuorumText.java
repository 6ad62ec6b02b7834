package concord.cli.cluster;

import concord.cli.shell.Table;
import concord.core.Quorum;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/// The lines on voters that follow the table of `cluster status`.
final class QuorumText {

    private QuorumText() {}

    static List<String> lines(Quorum quorum) {
        int tolerance = quorum.tolerance();
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add("voters     " + names(quorum.voters()));
        lines.add("learners   " + names(quorum.learners()));
        lines.add("missing    " + names(quorum.missing()));
        lines.add("may fail   " + (tolerance < 0 ? "the majority is lost" : tolerance));
        for (Quorum.Decision each : quorum.decisions()) {
            lines.add(
                    "autopilot  "
                            + each.time().truncatedTo(ChronoUnit.SECONDS)
                            + "  "
                            + each.reason());
        }
        return lines.stream().map(Table::clean).toList();
    }

    private static String names(List<String> members) {
        return members.isEmpty() ? "-" : String.join(", ", members);
    }
}
