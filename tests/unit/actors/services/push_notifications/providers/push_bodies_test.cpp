#include "actors/basics/json/json_tree.hpp"
#include "actors/chat/push/service/providers/push_bodies.hpp"
#include "actors/chat/push/service/providers/push_devices.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::device_push::providers {

namespace {

content with_texts(std::string title, std::string body) {
  return {std::move(title),
          std::move(body),
          {{"channel_id", "a&b \xc3\xa4"}, {"channel_type", "2"}},
          "t1",
          3};
}

std::string times(int count, std::string_view part) {
  std::string res;
  for (int i = 0; i < count; ++i)
    res += part;
  return res;
}

std::string shown_in(const std::string& web_push, std::string_view name) {
  return parse_object(web_push)->find("notification")->text_of(name).value();
}

TEST(push_bodies_test, escapes_the_channel_in_the_link) {
  EXPECT_EQ(
    shown_in(web_push_text(with_texts("T", "B"), "https://a.example/?x"),
             "navigate"),
    "https://a.example/?x#channel_id=a%26b%20%C3%A4&channel_type=2");
}

TEST(push_bodies_test, links_a_note_to_its_ticket) {
  auto note = with_texts("T", "B");
  note.data.emplace_back("notes_of", "t 1");
  EXPECT_EQ(shown_in(web_push_text(note, "p"), "navigate"),
            "p#channel_id=t%201&channel_type=2&notes=1");
}

TEST(push_bodies_test, cuts_the_body_between_characters) {
  for (const std::string part : {"a", "\"", "\x01", "\xf0\x9f\x98\x80"}) {
    const auto body = times(3'000, part);
    const auto text = web_push_text(with_texts("T", body), "https://a.example");
    EXPECT_LE(text.size(), 2'600U);
    EXPECT_GT(text.size(), 2'594U);
    EXPECT_EQ(shown_in(text, "title"), "T");
    const auto kept = shown_in(text, "body");
    EXPECT_TRUE(body.starts_with(kept));
    EXPECT_EQ(kept.size() % part.size(), 0U);
  }
}

TEST(push_bodies_test, cuts_the_title_only_after_the_whole_body) {
  const auto x = with_texts(times(3'000, "t"), "B");
  const auto text = web_push_text(x, "https://a.example");
  EXPECT_EQ(text.size(), 2'600U);
  EXPECT_EQ(shown_in(text, "body"), "");
  EXPECT_EQ(apns_body({}, x).size(), 2'600U);
}

TEST(push_bodies_test, does_not_count_the_token_of_fcm) {
  const auto x = with_texts("T", times(3'000, "b"));
  const auto size = fcm_body({service::fcm, ""}, x, 0).size();
  EXPECT_NEAR(static_cast<double>(size), 3'922, 2);
  EXPECT_EQ(fcm_body({service::fcm, times(2'048, "k")}, x, 0).size(),
            size + 2'048);
}

content of_kind(push_kind kind) {
  return {"T", "B", {{"message_id", "7"}}, "t1", 3, kind};
}

/// Returns the part of a message for FCM that comes before that for APNs.
std::string fcm_start(const device& to, push_kind kind) {
  const auto text = fcm_body(to, of_kind(kind), 0);
  const auto from = text.find(R"("data")");
  return text.substr(from, text.find(R"(,"apns")") - from);
}

TEST(push_bodies_test, sends_a_badge_without_a_text_and_a_sound) {
  const auto x = of_kind(push_kind::badge);
  EXPECT_EQ(apns_body({}, x),
            R"({"aps":{"badge":3},"message_id":"7","update":"badge"})");
  EXPECT_EQ(object_with(apns_headers(x, 0)),
            R"({"apns-push-type":"alert","apns-priority":"10",)"
            R"("apns-expiration":"86400"})");
  for (const bool data_only : {false, true})
    EXPECT_EQ(fcm_start({.data_only = data_only}, push_kind::badge),
              R"("data":{"message_id":"7","msg_id":"7","update":"badge",)"
              R"("tag":"t1","badge":"3"},)"
              R"("android":{"priority":"NORMAL","ttl":"86400s"})");
  EXPECT_EQ(webhook_body({}, x),
            R"({"token":"","device_flag":0,"title":"","body":"","tag":"t1",)"
            R"("badge":3,"data":{"message_id":"7","update":"badge"}})");
}

TEST(push_bodies_test, replaces_a_notification_without_a_sound) {
  const auto x = of_kind(push_kind::replace);
  EXPECT_EQ(apns_body({}, x),
            R"({"aps":{"alert":{"title":"T","body":"B"},"badge":3,)"
            R"("interruption-level":"passive","mutable-content":1,)"
            R"("thread-id":"t1"},"message_id":"7","update":"replace"})");
  EXPECT_EQ(apns_headers(x, 0), apns_headers(of_kind(push_kind::ring), 0));
  EXPECT_EQ(web_push_text(x, "p"),
            R"({"web_push":8030,"notification":{"title":"T","body":"B",)"
            R"("tag":"t1","data":{"message_id":"7","update":"replace"},)"
            R"("navigate":"p","silent":true}})");
  const auto text = fcm_start({}, push_kind::replace);
  EXPECT_NE(text.find(R"("tag":"t1","channelId":"jindou_updates"})"),
            text.npos);
  EXPECT_NE(text.find(R"("tag":"t1","silent":true})"), text.npos);
}

TEST(push_bodies_test, gives_expo_no_text_of_a_sender_as_data) {
  auto x = of_kind(push_kind::ring);
  x.body = R"({"url":"evil"})";
  const std::string data = R"({"message_id":"7","tag":"t1","badge":"3"})";
  for (const bool data_only : {false, true}) {
    const auto all
      = parse_object(fcm_body({.data_only = data_only, .expo = true}, x, 0));
    const auto* got = all->find("message")->find("data");
    EXPECT_EQ(got->text_of("body"), data);
    EXPECT_EQ(got->text_of("message"), x.body);
  }
  EXPECT_TRUE(
    apns_body({.expo = true}, x).ends_with(R"("body":)" + data + '}'));
  // Expo shows each message that has one of these.
  const auto badge = fcm_start({.expo = true}, push_kind::badge);
  EXPECT_EQ(badge.find(R"("title")"), badge.npos);
  EXPECT_EQ(badge.find(R"("message")"), badge.npos);
}

TEST(push_bodies_test, names_the_android_channel_for_expo) {
  const auto names_channel
    = [](const device& to, push_kind kind, const std::string& channel) {
        return fcm_start(to, kind).find(R"("channelId":")" + channel)
               != std::string::npos;
      };
  for (const bool data_only : {false, true}) {
    const device expo{.data_only = data_only, .expo = true};
    EXPECT_TRUE(names_channel(expo, push_kind::ring, "messages"));
    EXPECT_FALSE(names_channel(expo, push_kind::replace, "messages"));
    EXPECT_FALSE(names_channel(expo, push_kind::badge, ""));
    EXPECT_FALSE(names_channel({.data_only = data_only}, push_kind::ring, ""));
  }
}

TEST(push_bodies_test, gives_fcm_only_a_link_with_https) {
  const auto has_link = [](std::string page) {
    const auto text = fcm_start({.page = std::move(page)}, push_kind::ring);
    return text.find("fcmOptions") != text.npos;
  };
  EXPECT_TRUE(has_link("https://a.example/"));
  EXPECT_FALSE(has_link("http://localhost/"));
  EXPECT_FALSE(has_link(""));
}

TEST(push_devices_test, sends_updates_only_where_they_are_expected) {
  using enum push_provider;
  const keyed::push_options asks{.updates = true};
  const keyed::push_options browser{.updates = true, .page = "https://a.b/"};
  const std::vector<std::pair<push_registration, std::string>> table{
    {{{.uid = "u", .provider = apns}}, "badge replace"},
    {{{.uid = "u", .provider = fcm}}, "badge replace"},
    {{{.uid = "u", .provider = fcm, .data_only = true}}, ""},
    {{{.uid = "u", .provider = fcm, .data_only = true}, asks}, "badge replace"},
    {{{.uid = "u", .provider = fcm, .device_flag = 1}}, "replace"},
    {{{.uid = "u", .provider = fcm, .device_flag = 1}, asks}, "badge replace"},
    {{{.uid = "u", .provider = fcm}, browser}, "replace"},
    {{{.uid = "u", .provider = webhook}}, ""},
    {{{.uid = "u", .provider = webhook}, asks}, "badge replace"},
    {{{.uid = "u", .token = "https://fcm.googleapis.com/a"}, asks}, "replace"},
    {{{.uid = "u", .token = "https://web.push.Apple.com/a"}, asks}, ""}};
  int row = 0;
  for (const auto& [x, expected] : table) {
    SCOPED_TRACE(++row);
    EXPECT_TRUE(takes(x, push_kind::ring));
    EXPECT_EQ(takes(x, push_kind::badge), expected.starts_with("badge"));
    EXPECT_EQ(takes(x, push_kind::replace), expected.ends_with("replace"));
  }
}

} // namespace

} // namespace jindou::actors::device_push::providers
