package org.clusterwright.model.edit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.HiddenValue;
import org.clusterwright.model.effective.Origin;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Makes an edit of a value reach the generated files, although an override has hidden it. */
public final class HiddenValues {
	/** The values that each override has hidden already. */
	private final Map<Statement, Set<String>> before = new HashMap<>();
	/** Copies of all that may be an override, to tell what the edit has written itself. */
	private final Map<EObject, EObject> written = new HashMap<>();

	/** Remembers the overrides as they are. */
	HiddenValues(EffectiveCluster cluster) {
		cluster.design().eAllContents().forEachRemaining(element -> {
			if (mayOverride(element)) {
				written.put(element, EcoreUtil.copy(element));
			}
		});
		if (!written.isEmpty()) {
			in(cluster).forEach(one -> before.computeIfAbsent(one.override(), _ -> new HashSet<>())
					.add(one.hidden().value()));
		}
	}

	/** All that overrides replace in a design's files. */
	public static List<HiddenValue> in(EffectiveCluster cluster) {
		List<HiddenValue> hidden = new ArrayList<>(cluster.stack().hiddenValues(cluster));
		cluster.guests().all().forEach(guest -> hidden.addAll(GuestOverrides.in(guest)));
		return hidden;
	}

	private static boolean mayOverride(EObject element) {
		return element instanceof Option
				|| element instanceof Raw
				|| element instanceof ConfigEntry entry && entry.getStatements().isEmpty()
				|| element instanceof Setting setting
						&& "pcmk_host_map".equals(setting.getKey());
	}

	/** Call it after the edit. */
	void giveWay(EffectiveCluster now) {
		if (written.isEmpty()) {
			return;
		}
		in(now).stream().filter(one -> one.isContradiction() && written.containsKey(one.override())
				&& EcoreUtil.equals(one.override(), written.get(one.override())) && isEdited(one))
				.toList().forEach(one -> one.giveWay().run());
	}

	/** Where the two differed before, only an edit of that very value says which is right. A rename does not. */
	private boolean isEdited(HiddenValue value) {
		Set<String> earlier = before.get(value.override());
		return earlier == null || !earlier.contains(value.hidden().value())
				&& value.hidden().origin() instanceof Origin.Set set && !set.feature().getName().equals("name");
	}
}
