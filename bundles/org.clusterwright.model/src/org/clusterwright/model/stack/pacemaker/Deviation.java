package org.clusterwright.model.stack.pacemaker;

import java.util.List;

import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.findings.Code;

/** A place where the CIB cannot do exactly what the design says. The rules report each with its code and arguments. */
public record Deviation(Code code, Origin origin, List<String> arguments) {
	public Deviation {
		arguments = List.copyOf(arguments);
	}
}
