package org.clusterwright.tests.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.clusterwright.core.editing.session.Background;
import org.clusterwright.core.editing.session.ClusterSession;
import org.clusterwright.core.editing.session.ClusterSnapshot;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.SizeAmount;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.Size;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Plans;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.jface.text.Document;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Background and UI thread are two queues that the test empties. */
class ClusterSessionTest {
	private static final String TEXT = Plans.designWithoutErrors();

	private final Deque<Runnable> background = new ArrayDeque<>();
	private final Deque<Runnable> ui = new ArrayDeque<>();
	private final List<Long> pauses = new ArrayList<>();
	private final List<ClusterSnapshot> seen = new ArrayList<>();
	private final List<RuntimeException> failures = new ArrayList<>();
	private final Document document = new Document(TEXT);
	private ClusterSession session = open(new Planner(s -> List.of(Plans.format(c -> List.of(Plans.whole(c, "/etc/a", NativeSyntax.PLAIN, c.version().value() + "\n"))))));

	private ClusterSession open(Planner planner) {
		Background queue = (pause, work) -> {
			pauses.add(pause);
			background.add(work);
		};
		ClusterSession opened = new ClusterSession(document, () -> Designs.LANGUAGE, planner, (design, effective, plan) -> List.of(), queue, ui::add, failures::add);
		opened.addListener(seen::add);
		return opened;
	}

	@AfterEach
	void close() {
		session.close();
	}

	private static void empty(Deque<Runnable> queue) {
		while (!queue.isEmpty()) {
			queue.poll().run();
		}
	}

	private void settle() {
		while (!background.isEmpty() || !ui.isEmpty()) {
			empty(background);
			empty(ui);
		}
	}

	@Test
	void publishesOnceOnTheUiThreadWithPlanAndFindings() {
		assertTrue(session.current().isEmpty());
		empty(background);
		assertEquals(List.of(), seen);
		empty(ui);
		assertEquals(1, seen.size());
		assertEquals("8\n", seen.get(0).plan().orElseThrow().trees().get(0).file("/etc/a").orElseThrow().content().text());
		assertTrue(session.isUpToDate(seen.get(0)));
	}

	@Test
	void waitsAfterAKeystrokeAndReadsOnlyTheNewestText() {
		settle();
		document.set(TEXT.replace("version 8", "version 2"));
		document.set(TEXT.replace("version 8", "version 3"));
		assertFalse(session.isUpToDate(session.current().orElseThrow()));
		settle();
		assertEquals(List.of(0L, ClusterSession.HEAD_START, ClusterSession.PAUSE, ClusterSession.HEAD_START,
				ClusterSession.PAUSE), pauses);
		assertEquals(List.of(8L, 3L), seen.stream().map(s -> s.effective().orElseThrow().version().value()).toList());
	}

	@Test
	void worksDuringThePauseAndPublishesAfterIt() {
		session.close();
		List<Long> planned = new ArrayList<>();
		session = open(new Planner(s -> List.of(Plans.format(c -> {
			planned.add(c.version().value());
			return List.of();
		}))));
		settle();
		document.set(TEXT.replace("version 8", "version 2"));
		background.poll().run();
		empty(ui);
		assertEquals(List.of(8L, 2L), planned);
		assertEquals(1, seen.size());
		settle();
		assertEquals(List.of(8L, 2L), planned);
		assertEquals(2L, seen.getLast().effective().orElseThrow().version().value());
	}

	@Test
	void dropsWhatItFinishedDuringThePauseIfTypingGoesOn() {
		settle();
		document.set(TEXT.replace("version 8", "version 2"));
		background.poll().run();
		document.set(TEXT.replace("version 8", "version 3"));
		settle();
		assertEquals(List.of(8L, 3L), seen.stream().map(s -> s.effective().orElseThrow().version().value()).toList());
	}

	@Test
	void aLargeDesignIsNotParsedAfterEachOfSeveralQuickKeys() {
		settle();
		pauses.clear();
		String large = TEXT + "// padding\n".repeat(2000);
		for (int key = 1; key <= 3; key++) {
			document.set(large + " ".repeat(key));
		}
		assertEquals(List.of(ClusterSession.HEAD_START, ClusterSession.PAUSE, ClusterSession.PAUSE,
				ClusterSession.PAUSE), pauses);
		settle();
		assertTrue(session.isUpToDate(seen.getLast()));
	}

	@Test
	void dropsAResultThatBecameStaleOnItsWay() {
		settle();
		document.set(TEXT.replace("version 8", "version 2"));
		empty(background);
		document.set(TEXT.replace("version 8", "version 3"));
		settle();
		assertEquals(List.of(8L, 3L), seen.stream().map(s -> s.effective().orElseThrow().version().value()).toList());
	}

	@Test
	void keepsTheLastGoodModelWhileTheTextIsBroken() {
		settle();
		document.set(TEXT + "}");
		settle();
		assertEquals(2, seen.size());
		assertTrue(seen.get(1).plan().isEmpty());
		assertFalse(seen.get(1).findings().isEmpty());
		assertEquals(seen.get(0), session.lastReadable().orElseThrow());
		assertEquals(seen.get(0), session.lastPlanned().orElseThrow());
		document.set("");
		settle();
		assertTrue(seen.get(2).root().isEmpty());
		document.set(TEXT);
		settle();
		assertEquals(seen.get(3), session.lastPlanned().orElseThrow());
	}

	@Test
	void aBugInAFormatDoesNotEndTheSession() {
		session.close();
		boolean[] broken = {true};
		session = open(new Planner(s -> List.of(Plans.format(c -> {
			if (broken[0]) {
				throw new IllegalStateException("bug");
			}
			return List.of();
		}))));
		settle();
		assertEquals(1, failures.size());
		assertEquals(List.of(), seen);
		broken[0] = false;
		document.set(TEXT + "\n");
		settle();
		assertEquals(1, seen.size());
	}

	@Test
	void closedItPublishesNothingMore() {
		session.close();
		document.set("cluster other {}");
		settle();
		assertEquals(List.of(), seen);
	}

	@Test
	void editsTheTextThroughTheModel() {
		settle();
		List<EditResult> results = new ArrayList<>();
		session.edit(c -> c.setVersion(7L), results::add);
		settle();
		assertInstanceOf(EditResult.Edited.class, results.get(0));
		assertEquals(TEXT.replace("version 8", "version 7"), document.get());
		assertEquals(7L, session.current().orElseThrow().effective().orElseThrow().version().value());
	}

	@Test
	void asksBeforeAnEditMovesOtherPartitions() {
		String disk = "disk sda size 500GB {\n    partition 1 primary 10GiB\n    partition 2 primary 20GiB\n    partition 3 primary rest\n}\n";
		document.set(Designs.cluster(disk));
		settle();
		Consumer<Cluster> smaller = c -> ((SizeAmount) Statements.all(Statements.first(c, Disk.class).orElseThrow(), Partition.class).get(1).getAmount()).setSize(Size.parse("15GiB"));
		List<List<AffectedSpace>> asked = new ArrayList<>();
		session.askBeforeAffecting(affected -> !asked.add(affected));
		session.edit(smaller, r -> assertEquals(new EditResult.Edited(List.of()), r));
		settle();
		AffectedSpace rest = asked.getFirst().getFirst();
		assertEquals(List.of(List.of(new AffectedSpace("/dev/sda3", -5 * Size.GIB, rest.before(), rest.before()))), asked);
		assertEquals(Designs.cluster(disk), document.get());
		session.askBeforeAffecting(affected -> true);
		session.edit(smaller, r -> assertInstanceOf(EditResult.Edited.class, r));
		settle();
		assertEquals(Designs.cluster(disk.replace("20GiB", "15GiB")), document.get());
	}

	@Test
	void asksBeforeAnEditShrinksWhatItDoesNotName() {
		document.set(Designs.tutorial());
		settle();
		List<String> asked = new ArrayList<>();
		session.askBeforeAffecting(affected -> {
			affected.forEach(a -> asked.add(a.name() + (a.isMoved() ? " moves" : "") + (a.isSmaller() ? " shrinks" : "")));
			return false;
		});
		session.edit(c -> resize(c, LogicalVolume.class, "volume vm0001_1", "180GiB"), r -> assertEquals(new EditResult.Edited(List.of()), r));
		settle();
		assertEquals(List.of("volume an1-vg0/vm0002_1 shrinks"), asked);
		asked.clear();
		session.edit(c -> resize(c, Partition.class, "partition 7", "100GiB"), r -> assertEquals(new EditResult.Edited(List.of()), r));
		settle();
		assertEquals(List.of("DRBD resource r2 shrinks", "volume group an2-vg0 shrinks", "volume an2-vg0/vm0003_1 shrinks", "volume an2-vg0/vm0004_1 shrinks"), asked);
		asked.clear();
		session.edit(c -> resize(c, LogicalVolume.class, "volume vm0001_1", "50GiB"), r -> assertInstanceOf(EditResult.Edited.class, r));
		settle();
		assertEquals(List.of(), asked, "growing is harmless");
		assertEquals(Designs.tutorial().replace("vm0001_1 50% of group", "vm0001_1 50GiB"), document.get());
	}

	/** @param written how its statement begins */
	private static void resize(Cluster cluster, Class<? extends EObject> type, String written, String size) {
		EObject element = EcoreUtil2.eAllOfType(cluster, type).stream().filter(e -> NodeModelUtils.getTokenText(NodeModelUtils.findActualNodeFor(e)).startsWith(written)).findFirst().orElseThrow();
		SizeAmount amount = DesignFactory.eINSTANCE.createSizeAmount();
		amount.setSize(Size.parse(size));
		element.eSet(element.eClass().getEStructuralFeature("amount"), amount);
	}

	@Test
	void recomputesAnEditWhenTheTextChangedMeanwhile() {
		settle();
		List<EditResult> results = new ArrayList<>();
		session.edit(c -> c.setVersion(7L), results::add);
		empty(background);
		document.set("// typed meanwhile\n" + TEXT);
		settle();
		assertEquals(1, results.size());
		assertEquals("// typed meanwhile\n" + TEXT.replace("version 8", "version 7"), document.get());
	}

	@Test
	void leavesABrokenTextAlone() {
		document.set("cluster {");
		List<EditResult> results = new ArrayList<>();
		session.edit(c -> c.setVersion(7L), results::add);
		settle();
		assertInstanceOf(EditResult.Rejected.class, results.get(0));
		assertEquals("cluster {", document.get());
	}

	@Test
	void aCheckThatIsCancelledAtAnyMomentEndsQuietly() {
		for (int asked = 0; asked < 40; asked++) {
			int[] left = {asked};
			assertTrue(Designs.LANGUAGE.validate(TEXT, () -> left[0]-- <= 0).root().isPresent());
		}
	}
}
