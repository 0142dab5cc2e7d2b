raftarium_test(choosing_tests offer_test.cc LIBS story_cards)
