package concord.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatewayTest {

    @ParameterizedTest
    @CsvSource({"TIMED_OUT,true,504", "TIMED_OUT,false,503", "NO_LEADER,true,503"})
    void invitesARetryOnlyIfNothingWasWritten(EtcdError error, boolean mayWrite, int status) {
        assertEquals(status, Gateway.status(error.exception().refusal(), mayWrite));
    }
}
