package io.nemcon.admin.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.IncidentKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdviceTest {

    private static IncidentInfo committed(String evidence) {
        return new IncidentInfo(
                1, IncidentKind.HEURISTIC_COMMIT, new ResourceName("orders"), "b1", evidence, 1, 2, 1, null);
    }

    @Test
    void whoeverCommittedABranchByHandIsLookedFor() {
        IncidentInfo incident = committed("committed though its transaction was aborted");

        assertThat(Advice.meaning(incident)).contains("somebody committed the branch by hand");
        assertThat(Advice.whatToDo(incident)).last().asString().startsWith("nemcon incident close 1");
    }

    @Test
    void aBranchThatCanNotBeUndoneIsSettledInItsDatabase() {
        IncidentInfo incident = committed(IncidentInfo.NOT_UNDONE + "row id=5 of accounts was changed");

        assertThat(Advice.meaning(incident)).contains("undo mode");
        assertThat(Advice.whatToDo(incident))
                .isEqualTo(List.of(Advice.whatToDo(incident).get(0), "nemcon undo settle --url ... --branch b1"));
    }
}
