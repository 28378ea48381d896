package org.clusterwright.tests.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.edits.Renames;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.formats.WholeFiles;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.hosts.Hosts;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.edit.AddressUses;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ServiceAddresses;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A floating address is written once. Where an older design repeats it, an edit changes all its uses. */
public class FloatingAddressTest {
	private static final String OLD = "192.168.10.50";
	private static final String NEW = "192.168.10.60";

	private static String example(String name) {
		return Designs.read("examples/" + name + ".cluster");
	}

	/** An example as earlier releases wrote it. */
	public static String spelledOut(String name) {
		return example(name).replaceAll("\"?@ADDRESS[^@]*@([:0-9]*)\"?", OLD + "$1")
				.replaceAll("\\s+host-name files", "")
				.replace("    service files", "    host files " + OLD + "\n    service files");
	}

	private static String files(String design) {
		EffectiveCluster cluster = Designs.effective(design);
		return Stream.of(new Cib().compared(cluster), new Hosts().generate(cluster),
				WholeFiles.of(cluster, Optional.empty())).flatMap(List::stream).map(file -> file.content().text())
				.collect(Collectors.joining());
	}

	private static String edited(String design, Consumer<Cluster> change) {
		EditResult result = new ClusterEditor(Designs.LANGUAGE).edit(design, change);
		return Replacement.apply(design, assertInstanceOf(EditResult.Edited.class, result).replacements());
	}

	private static String moved(String design) {
		return edited(design, root -> Renames.rename((Named) ServiceAddresses.in(root).findFirst().get(), NEW + "/24"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "nfs", "qnetd", "haproxy", "iscsi" })
	void allUsesFollow(String name) {
		String design = example(name);
		assertEquals(design.indexOf(OLD), design.lastIndexOf(OLD));
		assertEquals(files(spelledOut(name)), files(design));
		assertEquals(files(design).replace(OLD, NEW).replace("-10-50", "-10-60"), files(design.replace(OLD, NEW)));
		assertEquals(spelledOut(name).replace(OLD, NEW), moved(spelledOut(name)));
	}

	@Test
	void aLongerAddressAndAnotherOwnersStay() {
		String shorter = spelledOut("haproxy").replace(OLD, "192.168.10.10");
		assertTrue(shorter.contains("192.168.10.101"));
		assertEquals(spelledOut("haproxy").replace(OLD, NEW), moved(shorter));
		assertTrue(moved(spelledOut("haproxy").replace(OLD, "192.168.10.11")).contains("bind 192.168.10.11:80"));
	}

	@Test
	void aPlaceholderFollowsItsService() {
		String design = example("haproxy");
		assertTrue(edited(design, root -> Renames.rename(Statements.first(root, Service.class).get(), "lb"))
				.contains("bind @ADDRESS(lb)@:80"));
		assertTrue(edited(design, root -> Removal.remove(Statements.first(root, Service.class).get()))
				.contains("bind " + OLD + ":80"));
		assertTrue(Designs.codes(design.replace("service proxy", "service lb")).contains("address-placeholder"));
	}

	@Test
	void anEditOfTheFileKeepsThePlaceholder() {
		Raw raw = Statements.first(Designs.effective(example("haproxy")).design(), Raw.class).get();
		assertEquals("bind @ADDRESS(proxy)@:81", AddressUses.withPlaceholders(raw, "bind " + OLD + ":81"));
	}
}
