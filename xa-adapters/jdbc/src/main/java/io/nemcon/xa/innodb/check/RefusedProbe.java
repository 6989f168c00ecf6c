package io.nemcon.xa.innodb.check;

import io.nemcon.xa.diagnosis.Facts;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import java.util.List;

/** Reports to the doctor why no connection is tried. After a problem the doctor runs no trial. */
public final class RefusedProbe extends InnoDbProbe {

    private final Finding problem;

    public RefusedProbe(AdapterSettings settings, Finding problem) {
        super(settings);
        this.problem = problem;
    }

    @Override
    public Facts facts() {
        return new Facts("", "", true, List.of(problem));
    }
}
