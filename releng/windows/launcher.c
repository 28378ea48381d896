/*
 * bin\clusterwright.exe, and with DESKTOP=1 bin\clusterwright-desktop.exe, which has no console.
 *
 * Java runs inside this process. So Ctrl+C and the task bar concern one program, and arguments keep the characters
 * that java.exe would lose to the system's code page.
 */
#include <jni.h>
#include <stdio.h>
#include <stdlib.h>
#include <windows.h>

enum { FAILED = 2, RESTART = 23, LONGEST = 32768 };

/* Windows' shells leave *.cluster to the program; this has the C runtime expand it. */
int _dowildcard = -1;

static wchar_t home[LONGEST];

static wchar_t *format(const wchar_t *pattern, ...) {
	va_list values;
	va_start(values, pattern);
	wchar_t *text = calloc(LONGEST, sizeof *text);
	_vsnwprintf(text, LONGEST - 1, pattern, values);
	va_end(values);
	return text;
}

static _Noreturn void fail(const wchar_t *what) {
	wchar_t *text = format(L"Cannot start %ls in %ls. Install Clusterwright again, or unpack all of the zip.",
			what, home);
	if (DESKTOP) {
		MessageBoxW(NULL, text, L"Clusterwright", MB_ICONERROR);
	} else {
		fwprintf(stderr, L"clusterwright: %ls\n", text);
	}
	exit(FAILED);
}

/* Starts the desktop with this program's arguments, and does not wait for it. */
static void start_desktop(void) {
	STARTUPINFOW startup = { .cb = sizeof startup };
	PROCESS_INFORMATION process;
	if (!CreateProcessW(format(L"%ls\\bin\\clusterwright-desktop.exe", home), _wcsdup(GetCommandLineW()), NULL, NULL,
			FALSE, DETACHED_PROCESS, NULL, NULL, &startup, &process)) {
		fail(L"the desktop");
	}
}

static void JNICALL on_java_exit(jint code) {
	if (DESKTOP && code == RESTART) {
		start_desktop();
	}
}

/* Gives the files to a running desktop, as SWT.OpenDocument. An option, such as -data, asks for a new desktop. */
static BOOL hand_over(int count, wchar_t **files) {
	HWND desktop = FindWindowW(NULL, L"SWT_Window_Clusterwright");
	for (int i = 0; i < count; i++) {
		if (files[i][0] == L'-') {
			return FALSE;
		}
	}
	if (!desktop || count == 0) {
		return FALSE;
	}
	AllowSetForegroundWindow(ASFW_ANY);
	for (int i = 0; i < count; i++) {
		HANDLE memory = CreateFileMappingW(INVALID_HANDLE_VALUE, NULL, PAGE_READWRITE, 0, sizeof home, NULL);
		wchar_t *path = MapViewOfFile(memory, FILE_MAP_WRITE, 0, 0, 0);
		if (!path || !GetFullPathNameW(files[i], LONGEST, path, NULL)
				|| !SendMessageTimeoutW(desktop, RegisterWindowMessageW(L"SWT_OPENDOC"), GetCurrentProcessId(),
						(LPARAM) memory, SMTO_ERRORONEXIT, 60000, NULL)) {
			return FALSE;
		}
	}
	return TRUE;
}

/* The JVM reads its options in the system's code page. */
static JavaVMOption option(const wchar_t *text) {
	int size = WideCharToMultiByte(CP_ACP, 0, text, -1, NULL, 0, NULL, NULL);
	char *bytes = malloc(size);
	WideCharToMultiByte(CP_ACP, 0, text, -1, bytes, size, NULL, NULL);
	return (JavaVMOption) { bytes, NULL };
}

static const wchar_t *is_console(DWORD stream) {
	DWORD mode;
	return GetConsoleMode(GetStdHandle(stream), &mode) ? L"true" : L"false";
}

static int run_java(const wchar_t *flags, const wchar_t *class_path, const char *name, int count, wchar_t **words) {
	/* The runtime's C library is there. This also keeps the current folder out of the search for libraries. */
	SetDllDirectoryW(format(L"%ls\\runtime\\bin", home));
	HMODULE library = LoadLibraryW(format(L"%ls\\runtime\\bin\\server\\jvm.dll", home));
	jint (JNICALL *create)(JavaVM **, JNIEnv **, void *) = (void *) GetProcAddress(library, "JNI_CreateJavaVM");
	JavaVMOption options[] = {
		option(format(L"-XX:VMOptionsFile=%ls", flags)),
		option(format(L"-Djava.class.path=%ls", class_path)),
		option(format(L"-Dclusterwright.screen=%ls", is_console(STD_OUTPUT_HANDLE))),
		{ "exit", on_java_exit },
	};
	JavaVMInitArgs settings = { JNI_VERSION_21, ARRAYSIZE(options), options, JNI_FALSE };
	JavaVM *vm;
	JNIEnv *java;
	if (!create || create(&vm, &java, &settings) != JNI_OK) {
		fail(L"Java");
	}
	jclass type = (*java)->FindClass(java, name);
	jmethodID method = type ? (*java)->GetStaticMethodID(java, type, "main", "([Ljava/lang/String;)V") : NULL;
	if (!method) {
		fail(L"the program");
	}
	jobjectArray arguments = (*java)->NewObjectArray(java, count, (*java)->FindClass(java, "java/lang/String"), NULL);
	for (int i = 0; i < count; i++) {
		(*java)->SetObjectArrayElement(java, arguments, i, (*java)->NewString(java, words[i], wcslen(words[i])));
	}
	(*java)->CallStaticVoidMethod(java, type, method, arguments);
	int code = (*java)->ExceptionCheck(java) ? FAILED : 0;
	/* Detaching prints an uncaught exception. */
	(*vm)->DetachCurrentThread(vm);
	(*vm)->DestroyJavaVM(vm);
	return code;
}

static int run_desktop(int count, wchar_t **words) {
	return hand_over(count, words) ? 0 : run_java(format(L"%ls\\desktop\\flags", home),
			format(L"%ls\\desktop\\plugins\\" EQUINOX_LAUNCHER, home), "org/eclipse/equinox/launcher/Main",
			count, words);
}

static int run_command(int count, wchar_t **words) {
	wchar_t *flags = format(L"%ls\\cli\\flags-%ls", home, words[0]);
	if (wcspbrk(words[0], L"/\\") || GetFileAttributesW(flags) == INVALID_FILE_ATTRIBUTES) {
		flags = format(L"%ls\\cli\\flags", home);
	}
	wchar_t *jars[] = { L"openpgp", L"jna", L"jna-platform" };
	wchar_t *class_path = format(L"%ls\\cli\\clusterwright.jar", home);
	for (size_t i = 0; i < ARRAYSIZE(jars); i++) {
		class_path = format(L"%ls;%ls\\cli\\%ls.jar", class_path, home, jars[i]);
	}
	return run_java(flags, class_path, "org/clusterwright/cli/Main", count, words);
}

static BOOL is_design(const wchar_t *word) {
	const wchar_t *extension = wcsrchr(word, L'.');
	return extension && _wcsicmp(extension, L".cluster") == 0;
}

int wmain(int argc, wchar_t **argv) {
	GetModuleFileNameW(NULL, home, LONGEST);
	for (int i = 0; i < 2 && wcsrchr(home, L'\\'); i++) {
		*wcsrchr(home, L'\\') = 0;
	}
	BOOL says_desktop = argc > 1 && wcscmp(argv[1], L"desktop") == 0;
	if (DESKTOP) {
		int first = says_desktop ? 2 : 1;
		return run_desktop(argc - first, argv + first);
	}
	if (argc == 1 || says_desktop || is_design(argv[1])) {
		start_desktop();
		return 0;
	}
	return run_command(argc - 1, argv + 1);
}
