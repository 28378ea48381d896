package org.clusterwright.cli;

import java.io.IOException;
import java.util.Optional;
import org.clusterwright.apply.offline.ChangeProcedure;
import org.clusterwright.apply.offline.OfflinePlanner;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;

/** The option {@code --since OLD} of runbook and export. */
final class EarlierDesign {
	static final String OPTION = "--since";

	private EarlierDesign() {
	}

	static boolean isGiven(Arguments arguments) {
		return arguments.value(OPTION).isPresent();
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
