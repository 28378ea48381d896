package org.clusterwright.core.cli;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.clusterwright.core.extension.Command;
import org.clusterwright.core.extension.Extension;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.dsl.ide.ClusterLanguage;

/** A command of another bundle. */
record AddedVerb(Command command, Supplier<ClusterLanguage> language) implements Verb {
	static List<Verb> all(Supplier<ClusterLanguage> language) {
		return Extension.find().stream().flatMap(extension -> extension.commands().stream())
				.<Verb>map(command -> new AddedVerb(command, language)).toList();
	}

	@Override
	public String name() {
		return command.name();
	}

	@Override
	public String synopsis() {
		return command.synopsis();
	}

	@Override
	public String purpose() {
		return command.purpose();
	}

	@Override
	public String details() {
		return command.details() + NodeLogin.DETAILS;
	}

	@Override
	public int run(List<String> words, Streams streams) throws UsageException, IOException {
		Arguments arguments = Arguments.parse(words, this);
		Optional<String> address = arguments.operands().stream().filter(SshSource::isRemote).findFirst();
		if (address.isPresent() && !command.takesAddress()) {
			throw new IOException(DesignInput.importFirst(address.get()));
		}
		try (CommandCall call = new CommandCall(name(), arguments, streams, language)) {
			return command.run(call);
		}
	}
}
