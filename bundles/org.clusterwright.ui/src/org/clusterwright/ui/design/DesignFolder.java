package org.clusterwright.ui.design;

import java.nio.file.Files;
import java.nio.file.Path;
import org.clusterwright.ui.Preferences;

/** Where new, imported and example designs go unless the user says otherwise. */
public final class DesignFolder {
	private DesignFolder() {
	}

	/** The folder from the preferences, or else the home folder. */
	public static Path usual() {
		return Preferences.designFolder().orElse(Path.of(System.getProperty("user.home")));
	}

	/** A file that does not exist yet. It has a folder of its own, since the generated files go next to it. */
	public static Path freeFile(String name) {
		String stem = name.strip().replaceAll("[^A-Za-z0-9_-]", "-");
		String file = stem + "." + DesignFiles.EXTENSION;
		Path free = usual().resolve(stem).resolve(file);
		for (int i = 2; Files.exists(free) || Files.isRegularFile(free.getParent()); i++) {
			free = usual().resolve(stem + "-" + i).resolve(file);
		}
		return free;
	}
}
