package org.clusterwright.cli;

import java.io.IOException;
import java.util.Optional;
import org.clusterwright.apply.offline.ChangeProcedure;
import org.clusterwright.apply.offline.OfflinePlanner;
import org.clusterwright.apply.state.Design;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;

/** The option {@code --since OLD} of runbook, export, plan and apply. */
final class EarlierDesign {
	static final String OPTION = "--since";

	private EarlierDesign() {
	}

	static boolean isGiven(Arguments arguments) {
		return arguments.value(OPTION).isPresent();
	}

	/** It may break a newer rule, and is still what the nodes have. */
	static Design read(Invocation call, ClusterLanguage language, Design later) throws IOException {
		String name = call.value(OPTION).orElseThrow();
		return Design.despiteErrors(DesignInput.read(name, call.streams()).validate(language))
				.filter(earlier -> earlier.name().equals(later.name()) && earlier.software().equals(later.software()))
				.orElseThrow(() -> new IOException(name + " is no earlier design of the cluster " + later.name()));
	}

	/** Empty without the option. It prints why a change cannot be made. */
	static Optional<ChangeProcedure> procedure(Arguments arguments, ParsedDesign design, ClusterLanguage language,
			Streams streams) throws IOException {
		Optional<String> name = arguments.value(OPTION);
		if (name.isEmpty()) {
			return Optional.empty();
		}
		ParsedDesign earlier = DesignInput.read(name.get(), streams).validate(language);
		ChangeProcedure procedure = OfflinePlanner.procedure(language, earlier, design);
		procedure.obstacles().forEach(streams::complain);
		if (procedure.obstacles().isEmpty() && design.hasErrors()) {
			streams.note("the earlier design has the same errors, so they do not stop this change");
		}
		return Optional.of(procedure);
	}
}
