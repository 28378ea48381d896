package org.clusterwright.remote.local;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Lets two directories change places in one step, so that whoever looks, and whatever is killed, sees the one or
 * the other: Linux's renameat2 with RENAME_EXCHANGE. Java has no word for it; it is called through
 * java.lang.foreign, by reflection because that is final only since Java 22.
 */
final class LinuxExchange {
	private static final int CURRENT_DIRECTORY = -100;
	private static final int RENAME_EXCHANGE = 2;
	private static final String FOREIGN = "java.lang.foreign.";

	private static MethodHandle linked;

	private LinuxExchange() {
	}

	/** False on other systems, on some network file systems, and in a JVM without --enable-native-access. */
	static boolean exchange(Path one, Path other) {
		try {
			if (!(boolean) Module.class.getMethod("isNativeAccessEnabled").invoke(LinuxExchange.class.getModule())) {
				return false;
			}
			Class<?> arenas = Class.forName(FOREIGN + "Arena");
			try (AutoCloseable arena = (AutoCloseable) arenas.getMethod("ofConfined").invoke(null)) {
				long from = text(arenas, arena, one);
				long to = text(arenas, arena, other);
				return (int) renameat2().invokeExact(CURRENT_DIRECTORY, from, CURRENT_DIRECTORY, to,
						RENAME_EXCHANGE) == 0;
			}
		} catch (Error e) {
			throw e;
		} catch (Throwable e) {
			// Whatever this JVM lacks of it: the caller has a way in two steps.
			return false;
		}
	}

	/** Links the system call now, which takes as long as packing a bundle, so that a second processor can do it. */
	static void prepare() {
		// An empty path names nothing, so nothing is renamed.
		exchange(Path.of(""), Path.of(""));
	}

	private static synchronized MethodHandle renameat2() throws ReflectiveOperationException {
		if (linked == null) {
			linked = link();
		}
		return linked;
	}

	private static MethodHandle link() throws ReflectiveOperationException {
		Class<?> linkers = Class.forName(FOREIGN + "Linker");
		Class<?> layouts = Class.forName(FOREIGN + "MemoryLayout");
		Class<?> descriptors = Class.forName(FOREIGN + "FunctionDescriptor");
		Class<?> values = Class.forName(FOREIGN + "ValueLayout");
		Object number = values.getField("JAVA_INT").get(null);
		// As plain numbers, the addresses need no adapters. The product is for 64 bits only.
		Object address = values.getField("JAVA_LONG").get(null);
		Object parameters = Array.newInstance(layouts, 5);
		Object[] types = {number, address, number, address, number};
		System.arraycopy(types, 0, parameters, 0, types.length);
		Object descriptor = descriptors.getMethod("of", layouts, parameters.getClass())
				.invoke(null, number, parameters);
		Object linker = linkers.getMethod("nativeLinker").invoke(null);
		Object lookup = linkers.getMethod("defaultLookup").invoke(linker);
		Optional<?> function = (Optional<?>) Class.forName(FOREIGN + "SymbolLookup").getMethod("find", String.class)
				.invoke(lookup, "renameat2");
		Object options = Array.newInstance(Class.forName(FOREIGN + "Linker$Option"), 0);
		return (MethodHandle) linkers.getMethod("downcallHandle", Class.forName(FOREIGN + "MemorySegment"), descriptors,
				options.getClass()).invoke(linker, function.orElseThrow(), descriptor, options);
	}

	/** The address of the path as the system takes it: its bytes and a zero. */
	private static long text(Class<?> arenas, Object arena, Path path) throws ReflectiveOperationException {
		byte[] bytes = path.toString().getBytes(Charset.forName(System.getProperty("sun.jnu.encoding")));
		Object segment = arenas.getMethod("allocate", long.class).invoke(arena, bytes.length + 1L);
		Class<?> segments = Class.forName(FOREIGN + "MemorySegment");
		((ByteBuffer) segments.getMethod("asByteBuffer").invoke(segment)).put(bytes);
		return (long) segments.getMethod("address").invoke(segment);
	}
}
