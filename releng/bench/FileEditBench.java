import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.stack.Stacks;

/** See releng/bench/file-edits. */
public final class FileEditBench {
	private static final ClusterLanguage LANGUAGE = new ClusterLanguage();
	private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
	/** The stack, the file, a pattern and its replacement. */
	private static final String[][] EDITS = {
		{"rhcs3", "cluster.conf", "</rm>", "$0<!-- why --><logging debug=\"on\"/>"},
		{"rhcs3", "cluster.conf", "an-node01.ipmi", "10.20.1.1"},
		{"rhcs3", "r0.res", "internal;", "$0 syncer { al-extents 3389; }"},
		{"el9", "corosync.conf", "cluster_name: .*", "cluster_name: other"},
		{"el9", "cib.xml", "<constraints>", "$0<rsc_order id=\"o\" first=\"vm1\" then=\"vm2\"/>"},
		{"el9", "cib.xml", "value=\"root\"", "value=\"admin\""}};

	private FileEditBench() {
	}

	public static void main(String[] args) throws Exception {
		String tutorial = Files.readString(Path.of(args[0]));
		for (int times : new int[] {1, 10}) {
			StringBuilder design = new StringBuilder(tutorial.substring(0, tutorial.lastIndexOf('}')));
			for (int i = 0; design.length() < times * (tutorial.length() - 10); i++) {
				design.append("""
						    service extra%1$d in primary_n01 {
						        recovery restart  max-restarts 2  restart-expire-time 600s
						        start ip 10.255.%2$d.%3$d {
						            monitor-link yes
						            start script extra%1$d { file /etc/init.d/extra%1$d }
						        }
						    }
						""".formatted(i, 9 + i / 200, 1 + i % 200));
			}
			for (String[] edit : EDITS) {
				compare(times, (design + "}\n").replace("stack rhcs3", "stack " + edit[0]), edit);
			}
		}
	}

	private static void compare(int times, String design, String[] edit) {
		NodeTree tree = generate(design);
		NativeFile file = tree.files().stream().filter(one -> one.path().text().endsWith(edit[1])).findFirst()
				.orElseThrow();
		String typed = file.content().text().replaceFirst(edit[2], edit[3]);
		System.out.printf("%2d x tutorial, %-14s %-18s", times, edit[1], edit[2]);
		double[] answer = cost(5, () -> {
			NativeEdit result = new EditableDesign(LANGUAGE, design).propose(tree.name(), file.path(), typed);
			if (result instanceof NativeEdit.Refused refused && refused.offers().isEmpty()) {
				System.out.print(" refused");
			}
		});
		double[] generation = cost(11, () -> generate(design));
		System.out.printf(" %5.1f x the time, %5.1f x the allocation%n", answer[0] / generation[0],
				answer[1] / generation[1]);
	}

	private static NodeTree generate(String design) {
		ParsedDesign parsed = LANGUAGE.validate(design);
		return ((Plan) new Planner().plan(Stacks.effective(parsed.root().orElseThrow()), parsed.findings())).trees()
				.getFirst();
	}

	/** The median time, and the mean of the allocated bytes. */
	private static double[] cost(int runs, Runnable work) {
		long[] nanos = new long[runs];
		long before = THREADS.getTotalThreadAllocatedBytes();
		for (int i = 0; i < runs; i++) {
			long start = System.nanoTime();
			work.run();
			nanos[i] = System.nanoTime() - start;
		}
		Arrays.sort(nanos);
		return new double[] {nanos[runs / 2], (double) (THREADS.getTotalThreadAllocatedBytes() - before) / runs};
	}
}
