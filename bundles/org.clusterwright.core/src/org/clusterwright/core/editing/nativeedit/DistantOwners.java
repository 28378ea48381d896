package org.clusterwright.core.editing.nativeedit;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.formats.DesignWords;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DrbdFiles;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** The owners of names, addresses, ports and whole sections, which lie far from the lines that show them. */
final class DistantOwners {
	private static final Pattern NUMBER = Pattern.compile("[0-9]++(?:\\.[0-9]++)*+");
	private static final Pattern WORD = Pattern.compile("[\\w-]++");
	private static final int MOST = 24;

	private DistantOwners() {
	}

	/** Gives each owner that the edited lines had each number or name that they have now. */
	static Stream<OwnerEdit> of(EffectiveCluster cluster, NativeFile file, String typed) {
		String before = file.content().text();
		Set<String> old = changed(NUMBER, before, typed);
		Stream<OwnerEdit> numbers = changed(NUMBER, typed, before).stream().filter(number -> !old.contains(number))
				.flatMap(number -> Stream.concat(addresses(cluster, old, number), replicas(cluster, old, number)));
		return Stream.of(names(cluster, file, typed), removal(file, typed), numbers).flatMap(all -> all).limit(MOST);
	}

	/** Only where a name is defined. Elsewhere, another name means another thing. */
	private static Stream<OwnerEdit> names(EffectiveCluster cluster, NativeFile file, String typed) {
		Set<String> old = changed(WORD, file.content().text(), typed);
		Set<String> now = changed(WORD, typed, file.content().text());
		return cluster.replication().resources().stream().map(ReplicatedResource::design)
				.filter(resource -> file.syntax() == NativeSyntax.DRBD && old.contains("resource")
						&& old.contains(resource.getName()))
				.flatMap(resource -> now.stream().filter(name -> !old.contains(name))
						.map(name -> OwnerEdit.of(resource, "renamed to " + name, same -> {
							Renames.rename(same, name);
							// The user has not renamed the file.
							Parameters.set(same, DrbdFiles.KEY, file.path().text());
						})));
	}

	/** Removes the settings behind all lines that are gone. One at a time, the design might have errors in between. */
	private static Stream<OwnerEdit> removal(NativeFile file, String typed) {
		Set<String> kept = typed.lines().collect(Collectors.toSet());
		List<EObject> gone = Pattern.compile(".+").matcher(file.content().text()).results()
				.filter(line -> !kept.contains(line.group()))
				.flatMapToInt(line -> IntStream.range(line.start(), line.end())).mapToObj(file.content()::originAt)
				.flatMap(Optional::stream).map(Origin::element).distinct()
				.filter(one -> one instanceof Setting || one instanceof Option || one instanceof DualPrimary).toList();
		return gone.isEmpty() ? Stream.empty() : Stream.of(new OwnerEdit(
				"removed " + WordList.of(gone.stream().map(DesignWords::title).toList()), false,
				design -> gone.stream().map(one -> design.eResource().getEObject(one.eResource().getURIFragment(one)))
						.toList().forEach(EcoreUtil::remove)));
	}

	private static Stream<OwnerEdit> addresses(EffectiveCluster cluster, Set<String> old, String number) {
		return EcoreUtil2.getAllContentsOfType(cluster.design(), ServiceResource.class).stream()
				.filter(one -> "ip".equals(one.getType()) && old.contains(one.getName().split("/")[0]))
				.map(one -> OwnerEdit.rename(one, one.getName().replaceFirst("^[^/]*", number)));
	}

	private static Stream<OwnerEdit> replicas(EffectiveCluster cluster, Set<String> old, String number) {
		return cluster.replication().resources().stream().flatMap(one -> Stream.of("port", "minor")
				.filter(key -> old.contains(String.valueOf((key.equals("port") ? one.hosts().getFirst().port()
						: one.volume().minor())
				.value())))
				.flatMap(key -> OwnerEdit.setting(one.design(), key, number)));
	}

	private static Set<String> changed(Pattern token, String text, String other) {
		Set<String> same = other.lines().collect(Collectors.toSet());
		return text.lines().filter(line -> !same.contains(line)).flatMap(line -> token.matcher(line).results())
				.map(found -> found.group()).collect(Collectors.toCollection(LinkedHashSet::new));
	}
}
