package org.clusterwright.model.edit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.HiddenValue;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Makes an edit of a value reach the generated files, although an override has hidden it. */
public final class HiddenValues {
	private record Key(Statement override, String subject) {
	}

	private final Map<Key, String> before = new HashMap<>();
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
			in(cluster).forEach(one -> before.put(new Key(one.override(), one.subject()), one.hidden().value()));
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
				&& EcoreUtil.equals(one.override(), written.get(one.override()))
				&& !one.hidden().value().equals(before.get(new Key(one.override(), one.subject()))))
				.toList().forEach(one -> one.giveWay().run());
	}
}
