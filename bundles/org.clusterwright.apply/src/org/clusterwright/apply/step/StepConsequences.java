package org.clusterwright.apply.step;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

import org.clusterwright.model.text.WordList;

/**
 * What a step or a plan does beside interrupting services. A part of a service is named like "www_fs in www".
 *
 * @param deletedServices those that leave the cluster's configuration as a whole, and guests
 * @param deletedParts    fence devices, and resources of services that stay
 * @param lasting         what a rollback leaves as it is, although that could be undone by hand
 * @param redefined       services and guests that keep their old files for as long as they run
 * @param overwritten     disks whose older state gives way to a copy of the current one
 * @param formatsBlankSpace whether it creates storage where nothing can be lost
 */
public record StepConsequences(List<String> deletedServices, List<String> deletedParts, List<String> started,
		List<String> promoted, List<String> rebooted, List<String> lasting, List<String> redefined,
		List<String> overwritten, boolean formatsBlankSpace) {
	static StepConsequences of(List<Step> steps) {
		return new StepConsequences(all(steps, StepConsequences::deletedServices),
				all(steps, StepConsequences::deletedParts),
				all(steps, StepConsequences::started), all(steps, StepConsequences::promoted),
				all(steps, StepConsequences::rebooted), all(steps, StepConsequences::lasting),
				all(steps, StepConsequences::redefined), all(steps, StepConsequences::overwritten),
				steps.stream().anyMatch(step -> step.consequences().formatsBlankSpace()));
	}

	private static List<String> all(List<Step> steps, Function<StepConsequences, List<String>> part) {
		return steps.stream().map(Step::consequences).map(part).flatMap(List::stream).distinct().toList();
	}

	/** Such as "stops and deletes web" and "reboots node1". */
	List<String> phrases(Collection<String> interrupted) {
		List<String> phrases = new ArrayList<>();
		add(phrases, "stops and deletes", deletedServices.stream().filter(interrupted::contains).toList());
		List<String> deleted = new ArrayList<>(deletedServices);
		deleted.removeAll(interrupted);
		deleted.addAll(deletedParts);
		add(phrases, "deletes", deleted);
		add(phrases, "reboots", rebooted);
		add(phrases, "starts", started);
		add(phrases, "promotes", promoted);
		add(phrases, "leaves a restart pending for",
				redefined.stream().filter(name -> !interrupted.contains(name) && !started.contains(name)).toList());
		add(phrases, "overwrites the older state on", overwritten);
		return phrases;
	}

	static void add(List<String> phrases, String verb, List<String> names) {
		if (!names.isEmpty()) {
			phrases.add(verb + " " + WordList.of(names));
		}
	}
}
