package org.clusterwright.model.stack.pacemaker;

import java.util.Optional;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;

/** IDs that the design sets, so that a resource keeps the one it has. A new ID would restart it. */
final class KeptIds {
	private static final ValueType XML_ID = new ValueType.Form("[A-Za-z_][A-Za-z0-9_.-]*",
			"an ID of letters, digits, _, - and . that starts with a letter or _");

	static final SettingSpec ID = SettingSpec.of("id", XML_ID,
			"Its ID in the CIB, which otherwise follows from its name. Pacemaker restarts a resource whose ID changes",
			"Clusterwright");
	static final SettingSpec CLONE_ID = SettingSpec.of("clone-id", XML_ID,
			"The ID of its clone in the CIB; by default its own, followed by -clone", "Clusterwright");

	private KeptIds() {
	}

	/** An option of the same name is only passed on. */
	static Optional<Effective<String>> written(Block block, String key) {
		return Settings.find(block, key).flatMap(_ -> Settings.text(block, key));
	}

	/** Claims the ID that a block sets. */
	static Optional<Effective<String>> id(CibDraft cib, Block block) {
		return written(block, ID.key()).map(cib::id);
	}

	/** Claims the ID of the clone around a resource. */
	static Effective<String> cloneId(CibDraft cib, Block block, String resourceId, Origin origin) {
		return written(block, CLONE_ID.key()).map(cib::id).orElseGet(() -> cib.id(resourceId + "-clone", origin));
	}
}
