// raftarium.com. A shell does not wait for a program that has a window, but it prefers this file to
// raftarium.exe. So this starts that program with the same arguments, and waits for it.
#include <stdio.h>
#include <wchar.h>
#include <windows.h>

// Ctrl+C reaches the other program, too, and that decides what to do.
static BOOL WINAPI ignore_interrupt(DWORD event) { return event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT; }

int main(void) {
  enum { kLongestPath = 32768, kEnding = 3, kCannot = 2 };
  static wchar_t program[kLongestPath];
  const DWORD size = GetModuleFileNameW(NULL, program, kLongestPath);
  if (size <= kEnding) return kCannot;
  wmemcpy(program + size - kEnding, L"exe", kEnding);

  STARTUPINFOW how = {.cb = sizeof how,
                      .dwFlags = STARTF_USESTDHANDLES | STARTF_FORCEOFFFEEDBACK,
                      .hStdInput = GetStdHandle(STD_INPUT_HANDLE),
                      .hStdOutput = GetStdHandle(STD_OUTPUT_HANDLE),
                      .hStdError = GetStdHandle(STD_ERROR_HANDLE)};
  const UINT input_page = GetConsoleCP(), output_page = GetConsoleOutputCP();
  // Whoever kills this program also ends the other one, but not a browser that it has opened.
  const HANDLE job = CreateJobObjectW(NULL, NULL);
  JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits = {
      .BasicLimitInformation.LimitFlags =
          JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | JOB_OBJECT_LIMIT_SILENT_BREAKAWAY_OK};
  SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
  SetConsoleCtrlHandler(ignore_interrupt, TRUE);
  PROCESS_INFORMATION made;
  if (!CreateProcessW(program, GetCommandLineW(), NULL, NULL, TRUE, CREATE_SUSPENDED, NULL, NULL, &how,
                      &made)) {
    fputs("raftarium: raftarium.exe must be in the same folder as raftarium.com\n", stderr);
    return kCannot;
  }
  AssignProcessToJobObject(job, made.hProcess);
  ResumeThread(made.hThread);
  WaitForSingleObject(made.hProcess, INFINITE);
  DWORD code = kCannot;
  GetExitCodeProcess(made.hProcess, &code);
  SetConsoleCP(input_page);
  SetConsoleOutputCP(output_page);
  return (int)code;
}
