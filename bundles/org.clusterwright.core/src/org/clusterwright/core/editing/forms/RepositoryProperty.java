package org.clusterwright.core.editing.forms;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.core.editing.properties.SettingProperty;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Regions.Region;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.repository.ArmoredKeys;
import org.clusterwright.model.repository.VendorRepository;
import org.eclipse.emf.ecore.EObject;

/** The required fields of a repository. They refuse a login or a private key before it gets into the design. */
public enum RepositoryProperty implements Property {
	URL("url"),
	/** Also takes the full path of a key's file, because a field has only one line. The design gets the key itself. */
	KEY("key");

	private static final int LARGEST_KEY_BYTES = 256 * 1024;

	private final SettingProperty setting;

	RepositoryProperty(String parameter) {
		setting = SettingProperty.of(parameter);
	}

	@Override
	public Optional<String> written(EObject owner) {
		return setting.written(owner).map(RepositoryProperty::oneLine);
	}

	@Override
	public Optional<Effective<String>> effective(EffectiveCluster cluster, EObject owner) {
		return setting.effective(cluster, owner).map(value -> value.map(RepositoryProperty::oneLine));
	}

	private static String oneLine(String text) {
		return text.strip().replaceAll("\\s+", " ");
	}

	@Override
	public void write(EObject owner, String text) {
		try {
			Parameters.set((Block) owner, setting.key(), value(namesFile(text) ? read(Path.of(text)) : text));
		} catch (IllegalArgumentException e) {
			throw new RefusedEdit("Cannot use that: " + e.getMessage() + ".");
		}
	}

	private String value(String text) {
		return this == URL ? VendorRepository.checkUrl(text.strip()) : "\n" + ArmoredKeys.normalize(text);
	}

	private boolean namesFile(String text) {
		return this == KEY && text.matches("(/|\\\\|[A-Za-z]:).*");
	}

	private static String read(Path file) {
		try {
			if (!Files.isRegularFile(file) || Files.size(file) > LARGEST_KEY_BYTES) {
				throw new RefusedEdit("There is no key file at " + file + ".");
			}
			return Files.readString(file, StandardCharsets.ISO_8859_1);
		} catch (IOException e) {
			throw new RefusedEdit(file + " cannot be read.");
		}
	}

	@Override
	public Optional<String> complaint(EObject owner, String text) {
		// A file is read only by the edit, which runs in the background.
		if (namesFile(text)) {
			return Optional.empty();
		}
		try {
			value(text);
			return Optional.empty();
		} catch (IllegalArgumentException e) {
			return Optional.of(e.getMessage());
		}
	}

	@Override
	public void erase(EObject owner) {
		throw new RefusedEdit("A repository needs its URL and its key.");
	}

	@Override
	public boolean isOptional() {
		return false;
	}

	@Override
	public List<Region> regions(EObject owner) {
		return setting.regions(owner);
	}

	@Override
	public String help(EObject owner) {
		return setting.help(owner) + (this == KEY ? "\nPaste it, or enter the full path of its file." : "");
	}
}
