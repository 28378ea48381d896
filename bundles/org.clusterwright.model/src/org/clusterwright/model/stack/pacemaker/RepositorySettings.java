package org.clusterwright.model.stack.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.repository.VendorRepository;

/** The parameters of a vendor's repository. */
final class RepositorySettings {
	/** A check of its own reads the key, because a type's complaint would repeat a private one. */
	private static final ValueType LINES = new ValueType.Form("(?s).*", "text of several lines");

	private RepositorySettings() {
	}

	static Map<String, List<SettingSpec>> blocks(Distribution distribution) {
		if (!distribution.stack().hasSystem()) {
			return Map.of();
		}
		String manual = distribution.choose("dnf.conf(5)", "sources.list(5)");
		List<SettingSpec> specs = new ArrayList<>();
		specs.add(SettingSpec.of("url", ValueType.TEXT, "The repository's URL, without a login. Required.", manual));
		if (distribution.family() == PackageFamily.DEBIAN) {
			specs.add(SettingSpec.of("suite", VendorRepository.APT_WORD,
					"The suite, such as bookworm. For a flat repository, a directory that ends in a slash.", manual)
					.orElse("./"));
			specs.add(SettingSpec.of("components", VendorRepository.APT_WORD,
					"The components of the suite. The default is main; a flat repository has none.", manual).many());
		}
		specs.add(SettingSpec.of("packages", ValueType.PACKAGE,
				"The packages that come from this repository. They are installed on every node.", manual).many());
		specs.add(SettingSpec.of("key", LINES,
				"The vendor's OpenPGP public key, as armored text. Required.", manual));
		return Map.of("repository", specs);
	}
}
