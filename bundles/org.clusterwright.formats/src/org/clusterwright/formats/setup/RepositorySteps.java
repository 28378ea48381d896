package org.clusterwright.formats.setup;

import java.util.ArrayList;
import java.util.List;

import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.BuildStep.Handling;
import org.clusterwright.formats.setup.BuildStep.Phase;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.repository.VendorRepository;
import org.clusterwright.model.text.ShellQuote;

/**
 * Adds the design's repositories. The commands spell out the files, because the runbook unpacks the bundle only after
 * the packages. Apply installs the same files from the bundle.
 */
final class RepositorySteps {
	private RepositorySteps() {
	}

	static List<BuildStep> of(EffectiveCluster cluster) {
		List<BuildStep> steps = new ArrayList<>();
		for (VendorRepository repository : VendorRepository.all(cluster)) {
			String[] commands = RepositoryFiles.of(cluster, repository).stream().map(RepositorySteps::write)
					.toArray(String[]::new);
			steps.add(new BuildStep("repository-" + repository.name(), Phase.REPOSITORIES, Handling.RUN,
					cluster.nodes(), "Packages").withCommands(commands)
					.withText("Add the repository `" + repository.name() + "` and its key. "
							+ repository.rootWarning()));
		}
		return steps;
	}

	/** Unlike a here-document, this still works if the lines are indented when they are pasted. */
	private static String write(NativeFile.Whole file) {
		String path = file.path().text();
		String directory = ShellWords.quote(path.substring(0, path.lastIndexOf('/')));
		StringBuilder command = new StringBuilder("install -d " + directory + " && printf '%s\\n' \\\n");
		for (String line : file.content().text().split("\n")) {
			// Escaped, so that shellcheck does not take dnf's $basearch for a mistake.
			command.append("  \"" + ShellQuote.insideDouble(line) + "\" \\\n");
		}
		return command + "  > " + ShellWords.quote(path) + " &&\n  chmod 644 " + ShellWords.quote(path);
	}
}
