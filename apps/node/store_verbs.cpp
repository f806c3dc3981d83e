#include "apps/node/store_verbs.hpp"

#include "apps/node/store_fault.hpp"
#include "configs/command_line.hpp"
#include "messages/channel_id.hpp"
#include "messages/visible_text.hpp"
#include "messages/wire/json_text.hpp"
#include "storage/copies/copy_manifest.hpp"
#include "storage/offline/store_check.hpp"
#include "storage/offline/store_export.hpp"
#include "storage/plain_file.hpp"

#include <spdlog/fmt/fmt.h>

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <string>

namespace jindou::app {

namespace {

/// Prints and counts damage.
struct damage_lines {
  void operator()(const std::string& what) {
    ++count;
    std::fprintf(to, "damaged: %s\n", visible(what).c_str());
  }

  int exit_code() const {
    return count == 0 ? configs::exit_ok : configs::exit_damaged;
  }

  std::FILE* to = nullptr;
  std::uint64_t count = 0;
};

int give_up(const std::string& dir, const storage::error& why) {
  std::fprintf(stderr, "jindou-node: %s\n",
               visible(dir + ": " + words_of(why)).c_str());
  return store_fault(dir, why).code;
}

/// A directory in which no node has run is taken for a backup.
void check_manifest(const std::string& dir, damage_lines& damage) {
  std::error_code code;
  auto has
    = [&](const char* x) { return std::filesystem::exists(dir + x, code); };
  if (!has("/backup.txt")
      && (has("/LOCK") || has("/store.db-wal") || has("/store.made")
          || !has("/store.db")))
    return;
  auto x = storage::verify_copy(dir);
  if (!x)
    return damage(x.error().context);
  std::printf("backup of %s: the checksum is right\n",
              storage::date_of(*x).c_str());
}

void append_line(byte_vector& to, const storage::exported_message& x) {
  namespace flags = command::append_flags;
  wire::json_writer out{to};
  out.text("channel_id", x.channel.id);
  out.number("channel_type", x.channel.type);
  out.number("message_seq", x.seq);
  out.text("message_idstr", std::to_string(x.body.message_id));
  out.text("client_msg_no", x.body.client_msg_no);
  out.text("from_uid", x.body.from_uid);
  out.number("timestamp", x.time / 1'000);
  out.number("setting", x.body.setting);
  out.number("red_dot", (x.body.flags & flags::red_dot) != 0 ? 1 : 0);
  out.number("sync_once", (x.body.flags & flags::sync_once) != 0 ? 1 : 0);
  out.number("expire", x.body.expire);
  if (!x.body.topic.empty())
    out.text("topic", x.body.topic);
  out.base64("payload", x.body.payload);
  out.close();
  to.push_back(std::byte{'\n'});
}

storage::result<void> print_lines(byte_vector& lines) {
  if (!lines.empty()
      && (std::fwrite(lines.data(), lines.size(), 1, stdout) != 1
          || std::fflush(stdout) != 0))
    return storage::system_error(errno, "write the export");
  lines.clear();
  return {};
}

/// The two uids of a person channel may be given in either order.
channel_key as_stored(channel_key x) {
  auto ends = split_channel_id(x.id);
  if (x.type == channel_type::person && ends && !is_command_channel(x.id))
    x.id = person_channel_id(ends->first, ends->second);
  return x;
}

} // namespace

int check_store(const configs::options& chosen) {
  const auto& dir = chosen.maintenance.check_store;
  damage_lines damage{stdout};
  check_manifest(dir, damage);
  auto store
    = storage::offline_store::open(dir, window_of(chosen), std::ref(damage));
  auto census = store ? storage::check_store(**store) : store.error();
  if (!census)
    return give_up(dir, census.error());
  const auto& found = (*store)->report();
  auto text
    = fmt::format("node {} of cluster {}, store format {}\n", found.node_id,
                  visible(found.cluster_id), census->format);
  for (const auto& [name, bytes] : census->tables)
    text += fmt::format("{:>12} KiB {}\n", bytes >> 10, visible(name));
  text += fmt::format("{} messages in {} channels, damaged: {}\n",
                      census->messages, census->channels,
                      damage.count == 0 ? "nothing"
                                        : std::to_string(damage.count));
  std::fputs(text.c_str(), stdout);
  return damage.exit_code();
}

int export_store(const configs::options& chosen) {
  constexpr std::size_t write_bytes = 64 << 10;
  const auto& dir = chosen.maintenance.export_from;
  damage_lines damage{stderr};
  auto store
    = storage::offline_store::open(dir, window_of(chosen), std::ref(damage));
  if (!store)
    return give_up(dir, store.error());
  byte_vector lines;
  auto print = [&lines](const storage::exported_message& x) {
    append_line(lines, x);
    return lines.size() < write_bytes ? storage::result<void>{}
                                      : print_lines(lines);
  };
  const auto& only = chosen.maintenance.channel;
  auto done = only.id.empty() ? export_all(**store, print)
                              : export_channel(**store, as_stored(only), print);
  if (done)
    done = print_lines(lines);
  return done ? damage.exit_code() : give_up(dir, done.error());
}

} // namespace jindou::app
