raftarium_library(story_cards COLD
  card_work.cc
  offer_words.cc
  story_offer.cc
)
target_link_libraries(story_cards PUBLIC presenting shortening)
