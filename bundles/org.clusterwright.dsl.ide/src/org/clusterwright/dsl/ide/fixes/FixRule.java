package org.clusterwright.dsl.ide.fixes;

import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.findings.Code;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** One way to cure the findings of a code, which may offer several words to choose from. {@code id} begins with the code's. */
record FixRule(Code code, String id, Function<Problem, Stream<Cure>> cures) {
	FixRule {
		Objects.requireNonNull(code);
		Objects.requireNonNull(id);
		Objects.requireNonNull(cures);
	}

	static FixRule of(Code code, Function<Problem, Stream<Cure>> cures) {
		return new FixRule(code, code.id(), cures);
	}

	/** A further way for the same code. */
	static FixRule also(Code code, String what, Function<Problem, Stream<Cure>> cures) {
		return new FixRule(code, code.id() + "/" + what, cures);
	}

	/** Takes away the statement that the finding is at. */
	static FixRule removing(Code code, String title) {
		return of(code, p -> p.change(Statement.class, title, EcoreUtil::remove));
	}

	/** Takes the statement out, with a title that names a program of the design's stack. */
	static FixRule removing(Code code, Function<Stack.Programs, String> title) {
		return of(code, p -> p.change(Statement.class, title.apply(p.effective().stack().programs()), EcoreUtil::remove));
	}

	/** Gives the parameter that the finding is at another value. */
	static FixRule value(Code code, String value) {
		return of(code, p -> p.at(Setting.class).stream().flatMap(s -> p.change(s, "Set '" + s.getKey() + " " + value + "'", x -> Parameters.set(x, value))));
	}
}
