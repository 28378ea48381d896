package org.clusterwright.core.imports;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;

/** The values that the secrets of an imported design have in the files that it was made from, as long as those are there. They are read when the first is asked for, and kept nowhere. */
public final class ImportedSecrets implements SecretSource {
	private final ClusterLanguage language;
	private final List<String> sources;
	private final Consumer<String> reading;
	private Map<String, String> values;

	/** @param reading is told each source before it is read, since somebody else's design can name any path */
	public ImportedSecrets(ClusterLanguage language, Cluster design, Consumer<String> reading) {
		this.reading = reading;
		this.language = language;
		this.sources = Settings.list(design, DesignImport.SOURCES).stream().map(Effective::value).toList();
	}

	@Override
	public Optional<String> value(String name) {
		if (values == null) {
			values = read();
		}
		return Optional.ofNullable(values.get(name));
	}

	private Map<String, String> read() {
		List<FoundFile> files = new ArrayList<>();
		try {
			for (String source : sources) {
				reading.accept(source);
				files.addAll(ImportSources.read(source));
			}
			return files.isEmpty() ? Map.of() : new DesignImport(language).secrets(files);
		} catch (IOException | ImportRefused e) {
			return Map.of(); // the placeholders stay, and are reported as always
		}
	}
}
