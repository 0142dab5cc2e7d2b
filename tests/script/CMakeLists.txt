raftarium_test(runner_tests line_claims_test.cc live_text_test.cc replace_branch_test.cc runner_test.cc LIBS script claims)
raftarium_test(script_edits_tests completion_test.cc edits_test.cc error_words_test.cc text_check_test.cc LIBS script claims)
