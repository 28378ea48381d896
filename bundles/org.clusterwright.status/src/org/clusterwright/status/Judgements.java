package org.clusterwright.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.Judgement.Thing;

/** Collects judgements. Words may come from hosts, so nothing in them reaches the reader as a control character. */
final class Judgements {
	private final List<Judgement> all = new ArrayList<>();
	private final BiFunction<Concern, Map<String, String>, List<AdvisedAction>> advice;

	Judgements(BiFunction<Concern, Map<String, String>, List<AdvisedAction>> advice) {
		this.advice = advice;
	}

	/** @param words pairs of a name and what stands for it */
	void add(Concern concern, Thing thing, String name, Optional<String> node, String... words) {
		Map<String, String> named = new HashMap<>();
		node.ifPresent(n -> named.put("node", VisibleText.of(n)));
		for (int i = 0; i + 1 < words.length; i += 2) {
			named.put(words[i], VisibleText.of(words[i + 1]));
		}
		List<AdvisedAction> actions = advice.apply(concern, named);
		all.add(new Judgement(concern, thing, name, node, concern.says(named), concern.means(named), concern.look(named, actions), List.of())
				.advising(actions));
	}

	/** That a fence device fails where nothing simulates it is no failure of the cluster. */
	void leaveUnchecked(String device) {
		if (all.removeIf(found -> found.thing() == Thing.SERVICE && found.name().equals(device))) {
			add(Concern.UNCHECKED, Thing.SERVICE, device, Optional.empty(), "things", "the fence device " + device);
		}
	}

	/** The most urgent first. */
	List<Judgement> ordered() {
		return all.stream().distinct().sorted(Judgement.ORDER).toList();
	}

	/** "a, b and c". */
	static String listed(List<String> names) {
		return WordList.of(names);
	}
}
