package org.clusterwright.model.stack.pacemaker;

import java.util.Optional;

import org.clusterwright.model.config.CibSchema;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.Effective;

/** Makes a finished CIB valid under the schema that it names, which an import has from the cluster. */
final class StatedSchema {
	private StatedSchema() {
	}

	/** Roles get the names that the schema knows. Anything else that it lacks raises it, as far as is needed. */
	static void apply(ConfigElement cib) {
		Optional<CibSchema> stated = cib.value(CibSchema.KEY).flatMap(CibSchema::parse);
		// Ours lacks only a newer attribute of ACLs, and a large CIB is spared the walk.
		if (stated.isEmpty() || !stated.get().isBefore(CibSchema.NEW_ROLES)
				&& cib.children("configuration").stream().allMatch(all -> all.child("acls").isEmpty())) {
			return;
		}
		if (stated.get().isBefore(CibSchema.NEW_ROLES)) {
			cib.all().filter(element -> CibSchema.checksRolesOf(element.tag())).forEach(StatedSchema::renameRoles);
		}
		CibSchema needed = CibSchema.neededByAll(cib);
		if (stated.get().canBeRaisedTo(needed)) {
			Effective<String> old = cib.attributes().get(CibSchema.KEY);
			cib.set(CibSchema.KEY, Effective.derived(needed.toString(), old.origin().element(),
					"the first schema that has all that the design uses", old.origin()));
		}
	}

	private static void renameRoles(ConfigElement element) {
		element.attributes().replaceAll((name, value) -> name.endsWith("role")
				? value.map(role -> StatedVersions.OLD_ROLES.getOrDefault(role, role)) : value);
	}
}
