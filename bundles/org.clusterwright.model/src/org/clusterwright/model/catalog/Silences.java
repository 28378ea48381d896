package org.clusterwright.model.catalog;

import java.util.Map;
import java.util.TreeMap;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Explanations;
import org.clusterwright.model.findings.Severity;

/** The section in which a design accepts warnings and notes: {@code silence { CODE "reason" }}. It is the same on every stack. */
public final class Silences {
	public static final String SECTION = "silence";

	private Silences() {
	}

	public static boolean isSection(Block block) {
		return block instanceof Section section && SECTION.equals(section.getName()) && section.eContainer() instanceof Cluster;
	}

	static Map<String, SettingSpec> parameters() {
		return Loaded.PARAMETERS;
	}

	/** Reading the explanations takes time, and only editors need them. */
	private static final class Loaded {
		static final Map<String, SettingSpec> PARAMETERS = new TreeMap<>();

		static {
			for (Code code : Code.values()) {
				if (code.severity() != Severity.ERROR && code.canBeSilenced()) {
					String doc = "Why you accept this: " + Explanations.of(code).meaning();
					PARAMETERS.put(code.id(), SettingSpec.of(code.id(), ValueType.TEXT, doc, "clusterwright explain " + code.id()));
				}
			}
		}
	}
}
