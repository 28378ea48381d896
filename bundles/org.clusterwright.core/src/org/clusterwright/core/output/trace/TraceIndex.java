package org.clusterwright.core.output.trace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.dsl.ide.ElementsInText;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.Reason;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.TracedSpan;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Lines;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.xtext.EcoreUtil2;

/**
 * The traces of all files of a plan turned round: from a place of the design to what it makes, and back. It is filled by the first call of {@link #made},
 * which must be off the UI thread, and read-only since. An entry is a span that an element has a part in; the entries are sorted by the element's number, so that all of a block's are one range.
 */
public final class TraceIndex {
	private static final int[] NOBODY = {};

	private final DesignRegions regions;
	private final Plan plan;
	private final List<NativeFile> files = new ArrayList<>();
	/** Made when first asked for; two threads may both make one, which does no harm. */
	private Lines[] lines;
	/** Where the entries of each element begin. */
	private int[] begins = {};
	/** File, span and share of each entry in one number, which sorts by file and place: see {@link #entry}. */
	private long[] entries = {};

	private TraceIndex(DesignRegions regions, Plan plan) {
		this.regions = regions;
		this.plan = plan;
	}

	public static TraceIndex of(ParsedDesign design, Plan plan) {
		return new TraceIndex(new DesignRegions(design), plan);
	}

	private synchronized void fillOnce() {
		if (lines != null) {
			return;
		}
		Map<NativeFile, Boolean> seen = new IdentityHashMap<>();
		for (NodeTree tree : plan.trees()) {
			for (NativeFile file : tree.files()) {
				if (seen.put(file, true) == null) {
					files.add(file);
				}
			}
		}
		lines = new Lines[files.size()];
		Map<Origin, int[]> known = new IdentityHashMap<>();
		int[] counts = new int[regions.size() + 1];
		for (NativeFile file : files) {
			for (TracedSpan span : file.content().spans()) {
				for (int share : shares(span.origin(), known)) {
					counts[(share >>> 1) + 1]++;
				}
			}
		}
		for (int i = 1; i < counts.length; i++) {
			counts[i] += counts[i - 1];
		}
		begins = counts.clone();
		entries = new long[counts[counts.length - 1]];
		for (int f = 0; f < files.size(); f++) {
			List<TracedSpan> spans = files.get(f).content().spans();
			for (int s = 0; s < spans.size(); s++) {
				for (int share : shares(spans.get(s).origin(), known)) {
					entries[counts[share >>> 1]++] = entry(f, s, (share & 1) == 1);
				}
			}
		}
	}

	private static long entry(int file, int span, boolean direct) {
		return (long) file << 32 | (long) span << 1 | (direct ? 0 : 1);
	}

	/** The elements that have a part in an origin, each once: twice its number, and one more for a direct part. */
	private int[] shares(Origin origin, Map<Origin, int[]> known) {
		int[] shares = known.get(origin);
		if (shares == null) {
			List<Integer> found = new ArrayList<>();
			switch (origin) {
				case Origin.Set set -> {
					share(found, regions.number(set.element()), true);
					// The words of the value are an element of their own.
					if (set.feature() instanceof EReference reference && reference.isContainment() && set.element().eGet(reference) instanceof EObject value) {
						share(found, regions.number(value), true);
					}
				}
				case Origin.Derived derived -> {
					share(found, regions.number(derived.element()), true);
					derived.inputs().forEach(i -> inputs(i, found, known));
				}
				case Origin.Default fixed -> {
					// What is fixed stands at the cluster for want of a better place; that would make the cluster's head light up everything.
					int number = regions.number(fixed.element());
					if (number > 0) {
						share(found, number, false);
					}
				}
			}
			shares = found.isEmpty() ? NOBODY : found.stream().mapToInt(i -> i).toArray();
			known.put(origin, shares);
		}
		return shares;
	}

	private void inputs(Origin input, List<Integer> found, Map<Origin, int[]> known) {
		for (int share : shares(input, known)) {
			share(found, share >>> 1, false);
		}
	}

	private static void share(List<Integer> found, int number, boolean direct) {
		if (number >= 0 && !found.contains(number << 1) && !found.contains(number << 1 | 1)) {
			found.add(number << 1 | (direct ? 1 : 0));
		}
	}

	/**
	 * What a selected region of the design makes; an empty region is a caret. An element that is selected whole counts, or else the innermost, with all that is inside it, except that the
	 * cluster's own head does not stand for the whole design.
	 */
	public GeneratedLines made(int offset, int length) {
		if (regions.size() == 0) {
			return GeneratedLines.NOTHING;
		}
		int from = length > 0 ? offset : regions.onLine(offset);
		if (from < 0) {
			return GeneratedLines.NOTHING;
		}
		fillOnce();
		long[] hits = new long[64];
		int count = 0;
		for (Elements elements : withDevices(withPlugs(selected(0, from, length > 0 ? offset + length : from)))) {
			int begin = begins[elements.first()];
			int end = begins[elements.last() + 1];
			if (count + end - begin > hits.length) {
				hits = Arrays.copyOf(hits, Math.max(2 * hits.length, count + end - begin));
			}
			System.arraycopy(entries, begin, hits, count, end - begin);
			count += end - begin;
		}
		Arrays.sort(hits, 0, count);
		GeneratedLines.Gathering gathering = new GeneratedLines.Gathering();
		for (int i = 0; i < count; i++) {
			int file = (int) (hits[i] >>> 32);
			TracedSpan span = files.get(file).content().spans().get((int) (hits[i] & 0xffffffffL) >>> 1);
			int first = line(file, span.start());
			int last = line(file, Math.max(span.start(), span.end() - 1));
			gathering.add(files.get(file), first, last, (hits[i] & 1) == 0, span.origin());
		}
		return gathering.finish();
	}

	private int line(int file, int offset) {
		Lines known = lines[file];
		if (known == null) {
			known = new Lines(files.get(file).content().text());
			lines[file] = known;
		}
		return known.place(offset, 0).line() - 1;
	}

	/** A range of element numbers. */
	private record Elements(int first, int last) {
	}

	private List<Elements> selected(int element, int from, int to) {
		List<Integer> children = regions.childrenAt(element, from, to);
		if (children.isEmpty() || element > 0 && regions.isWithin(element, from, to)) {
			int whole = withEntries(element);
			return List.of(new Elements(whole, whole == 0 ? 0 : regions.last(whole)));
		}
		List<Elements> found = new ArrayList<>();
		if (element > 0 && regions.isWithin(element, from, Integer.MAX_VALUE)) {
			// Its head is selected, and only some of what is inside.
			found.add(new Elements(element, element));
		}
		for (int child : children) {
			selected(child, from, to).stream().filter(e -> !found.contains(e)).forEach(found::add);
		}
		return found;
	}

	/** A power supply makes nothing itself, but the calls that switch it repeat its outlet, and follow it. */
	private List<Elements> withPlugs(List<Elements> selected) {
		if (selected.size() != 1 || !(regions.element(selected.getFirst().first()) instanceof Psu supply)
				|| supply.getPdu() == null) {
			return selected;
		}
		List<Elements> found = new ArrayList<>(selected);
		for (FenceCall call : EcoreUtil2.getAllContentsOfType(supply.eContainer(), FenceCall.class)) {
			if (call.getDevice() != null && call.getDevice().getPdu() == supply.getPdu()) {
				call.getParameters().stream().filter(setting -> isOutlet(setting, supply)).map(regions::number)
						.forEach(number -> found.add(new Elements(number, regions.last(number))));
			}
		}
		return found;
	}

	/** To the user, a PDU is one thing with the fence devices that switch it. */
	private List<Elements> withDevices(List<Elements> selected) {
		if (selected.size() != 1 || !(regions.element(selected.getFirst().first()) instanceof Pdu pdu)) {
			return selected;
		}
		List<Elements> found = new ArrayList<>(selected);
		for (FenceDevice device : Statements.all((Cluster) regions.element(0), FenceDevice.class)) {
			if (device.getPdu() == pdu) {
				int number = regions.number(device);
				found.add(new Elements(number, regions.last(number)));
			}
		}
		return found;
	}

	private boolean isOutlet(Setting setting, Psu supply) {
		return Stacks.fenceWords((Cluster) regions.element(0)).isPlug(setting.getKey())
				&& setting.getValues().stream().anyMatch(value -> value instanceof TextValue plug
						&& plug.getText().equals(String.valueOf(supply.getOutlet())));
	}

	/** Words inside a statement that make nothing by themselves stand for the statement. */
	private int withEntries(int element) {
		int at = element;
		while (!regions.isStatement(at) && begins[at] == begins[regions.last(at) + 1]) {
			at = regions.parent(at);
		}
		return at;
	}

	/** Where a reader of an origin should look: the value if it is written, else the element. */
	public Optional<Place> place(Origin origin) {
		return switch (origin) {
			case Origin.Set set -> regions.place(set.element(), set.feature());
			case Origin.Derived derived -> regions.place(derived.element());
			case Origin.Default fixed -> regions.place(fixed.element());
		};
	}

	/** Why the character at a place of a file is there; absent behind the end of the file. */
	public Optional<Reason> why(NativeFile file, int offset) {
		return file.content().originAt(offset).map(this::why);
	}

	public Reason why(Origin origin) {
		return Reason.of(origin, this::link);
	}

	private Reason.Link link(Origin origin) {
		return new Reason.Link(ElementsInText.title(origin.element()), place(origin));
	}
}
