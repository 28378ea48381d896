package org.clusterwright.core.bundle.packing;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One thing that must reach the site.
 *
 * @param name   of a package, an image or a secret, or a path on the nodes
 * @param detail a package's repository, an image's engine, or the mount point that a path lies below; may be empty
 * @param nodes  those that need it; none if it is for another machine
 */
public record PackingItem(Kind kind, String name, String detail, String why, List<String> nodes) {
	public enum Kind {
		PACKAGE("package"),
		/** A package that the procedures need besides the design's. */
		PROGRAM("program"),
		IMAGE("container image"),
		MEDIUM("installation medium"),
		FILE("your file"),
		SECRET("secret"),
		PUBLIC_KEY("public key"),
		/** A user's file that the nodes have from an earlier design. A change carries it if the folder has it. */
		RENEWAL("renewed file");

		private final String label;

		Kind(String label) {
			this.label = label;
		}

		public String label() {
			return label;
		}

		/** In JSON, and in a bundle's PACKING. */
		public String word() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}
	}

	public PackingItem {
		nodes = List.copyOf(nodes);
	}

	public boolean isPackage() {
		return kind == Kind.PACKAGE || kind == Kind.PROGRAM;
	}

	/** Where an image or a file lies, in a collected folder as in a bundle. */
	public Optional<String> file() {
		return switch (kind) {
			case IMAGE -> Optional.of("images/" + name.replace('/', '+').replaceAll("[^\\w.+-]", "=") + ".tar");
			case MEDIUM, FILE, RENEWAL -> Optional.of("supplied" + name);
			default -> Optional.empty();
		};
	}

	PackingItem on(List<String> others) {
		return new PackingItem(kind, name, detail, why, others);
	}

	PackingItem as(Kind other) {
		return new PackingItem(other, name, detail, why, nodes);
	}

	/** Equal for items that are the same thing. */
	String key() {
		return (isPackage() ? Kind.PACKAGE : kind) + " " + name + (kind == Kind.IMAGE ? " " + detail : "");
	}
}
