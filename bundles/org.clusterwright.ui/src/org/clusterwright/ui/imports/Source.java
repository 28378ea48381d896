package org.clusterwright.ui.imports;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.files.IoMessages;
import org.clusterwright.core.imports.ImportSources;
import org.clusterwright.core.imports.ImportedDesign;
import org.clusterwright.core.imports.ImportedFile;
import org.clusterwright.core.imports.SshSource;
import org.clusterwright.formats.imports.FoundFile;
import org.eclipse.core.runtime.CoreException;
import org.eclipse.core.runtime.Platform;
import org.eclipse.swt.widgets.Shell;

/** A folder, archive, file, host or pasted text, read once. {@code node} is the owner that the user named; {@code problem} says why it could not be read. */
record Source(String location, Optional<String> node, List<FoundFile> files, Optional<String> problem, boolean pasted) {
	static Source paste(String name, String text) {
		try {
			InputStream in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
			return new Source(name, Optional.empty(), ImportSources.read(name, Optional.empty(), in), Optional.empty(), true);
		} catch (IOException e) {
			return failed(name, IoMessages.of(e));
		}
	}


	static Source read(String location, boolean legacy, Shell parent) {
		try {
			List<FoundFile> files = SshSource.isRemote(location) ? remoteReader().read(location, legacy, parent) : ImportSources.read(location);
			return new Source(location, Optional.empty(), files, Optional.empty(), false);
		} catch (IOException e) {
			return failed(location, IoMessages.of(e));
		} catch (CoreException | InvalidPathException e) {
			return failed(location, e.getMessage());
		}
	}

	private static Source failed(String location, String problem) {
		return new Source(location, Optional.empty(), List.of(), Optional.of(problem), false);
	}

	private static RemoteReader remoteReader() throws CoreException {
		return (RemoteReader) Platform.getExtensionRegistry().getConfigurationElementsFor("org.clusterwright.ui.remoteReader")[0].createExecutableExtension("class");
	}

	Source ownedBy(Optional<String> owner) {
		return new Source(location, owner, files, problem, pasted);
	}

	Stream<FoundFile> ownedFiles() {
		return files.stream().map(file -> file.withNode(node));
	}

	List<ImportedFile> filesIn(ImportedDesign design) {
		Set<String> names = files.stream().map(FoundFile::name).collect(Collectors.toSet());
		return design.files().stream().filter(f -> names.contains(f.file().name()) || f.file().name().startsWith(location + " (")).toList();
	}
}
