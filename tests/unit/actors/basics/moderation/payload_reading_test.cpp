#include "actors/basics/moderation/payload_reading.hpp"

#include <gtest/gtest.h>

#include <string>
#include <tuple>
#include <vector>

namespace jindou::moderation {

namespace {

auto members_of_facts(const payload_facts& x) {
  return std::tuple{x.type, x.has_bad_shape, x.mentions_all, x.content};
}

void expect_equal_readings(const std::string& payload) {
  SCOPED_TRACE(payload);
  const auto all = read_payload(payload, {"typing", true});
  EXPECT_EQ(all.check, wire::check_payload(payload, "typing"));
  payload_facts missing;
  missing.content = "?";
  EXPECT_EQ(members_of_facts(all.facts.value_or(missing)),
            members_of_facts(facts_of_payload(payload)));
  EXPECT_EQ(all.mentions.list, mentions_in(payload).list);
  EXPECT_EQ(all.reply.link, reply_in(payload).link);
}

} // namespace

TEST(payload_reading_test, equals_the_single_readers_also_if_one_stops) {
  const std::string mention = R"("mention":{"all":1,"uids":["ann",7]})";
  const std::vector<std::string> samples{
    R"({"type":1,"content":"hi",)" + mention + "} x",
    R"({"a":{"b":1,"b":2},"type":"7","content":["x"],)" + mention + '}',
    R"({"a":)" + std::string(101, '[') + std::string(101, ']') + ',' + mention
      + '}',
    R"({"type":99,"cmd":"typing","reply":{"payload":{}}})",
    "[{" + mention + "}]",
    R"({"a":1,"a":2,"choice":"x","reply":{"message_seq":1,"message_id":2}})",
    "plain text",
  };
  for (const auto& x : samples)
    for (std::size_t size = 0; size <= x.size(); ++size)
      expect_equal_readings(x.substr(0, size));
}

TEST(payload_reading_test, reads_only_the_wanted_parts_and_the_mentions) {
  const auto found = read_payload(R"({"mention":{"uids":["ann"]}})", {});
  EXPECT_EQ(found.check, wire::payload_check::good);
  EXPECT_FALSE(found.facts);
  EXPECT_EQ(found.mentions.list, (std::string{"ann\0", 4}));
}

} // namespace jindou::moderation
