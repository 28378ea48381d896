package org.clusterwright.core.editing.constraints;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import org.clusterwright.model.cib.StatedConstraint;
import org.clusterwright.model.config.ConfigElement;

/** The kinds of constraints. */
public enum ConstraintKind {
	ORDER, COLOCATION, LOCATION, TICKET;

	static ConstraintKind of(ConfigElement constraint) {
		return valueOf(constraint.tag().replace("rsc_", "").toUpperCase(Locale.ROOT));
	}

	/** The keyword of its statement. */
	public String word() {
		return name().toLowerCase(Locale.ROOT);
	}

	/** The attribute of a set that says what its members do or are. */
	String qualifier() {
		return this == ORDER ? "action" : "role";
	}

	/** The attributes that name a resource, and its action or role. */
	record Subject(String resource, String qualifier) {
	}

	/** Of a constraint without sets. */
	List<Subject> subjects() {
		List<String> names = StatedConstraint.FORMS.get(word()).attributes();
		return IntStream.range(0, names.size() / 2).mapToObj(i -> new Subject(names.get(2 * i), names.get(2 * i + 1)))
				.toList();
	}
}
