#include "actors/inspection/commands/node_commands.hpp"
#include "actors/log.hpp"

#include <spdlog/spdlog.h>

#include <map>
#include <memory>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

/// The temporary log levels, by module name. Only the inspector's thread uses
/// them.
struct lent_levels {
  struct lent {
    spdlog::level::level_enum before = spdlog::level::info;
    spdlog::level::level_enum now = spdlog::level::info;
    std::uint64_t turn = 0;
  };
  std::map<std::string, lent> rooms;
  std::uint64_t turns = 0;
};

std::string text_of(spdlog::level::level_enum x) {
  auto view = spdlog::level::to_string_view(x);
  return {view.data(), view.size()};
}

table levels() {
  table res;
  res.columns = {{"room"}, {"level"}};
  spdlog::apply_all([&](const std::shared_ptr<spdlog::logger>& x) {
    if (!x->name().empty())
      res.rows.push_back({x->name(), text_of(x->level())});
  });
  return res;
}

/// Restores the log level of a module when its temporary level expires. It
/// keeps the current level if that was changed again in the meantime.
void give_back(lent_levels& all, const std::string& room, std::uint64_t turn) {
  auto i = all.rooms.find(room);
  if (i == all.rooms.end() || i->second.turn != turn)
    return;
  auto logger = spdlog::get(room);
  if (logger && logger->level() == i->second.now) {
    logger->set_level(i->second.before);
    log().info("[log-level-back] room {} logs at {} again", room,
               text_of(i->second.before));
  }
  all.rooms.erase(i);
}

table change(const std::shared_ptr<lent_levels>& all, const request& r) {
  auto& word = r.arguments[1];
  auto equals = word.find('=');
  auto room = word.substr(0, equals);
  auto name = equals == word.npos ? "" : word.substr(equals + 1);
  auto logger = spdlog::get(room);
  if (!logger || room.empty())
    return ended(outcome::usage,
                 "there is no room '" + room + "'; `log level` names them all");
  auto level = spdlog::level::from_str(name);
  // spdlog also returns `off` for an unknown level name.
  if (level == spdlog::level::off && name != "off")
    return ended(outcome::usage,
                 "a level is trace, debug, info, warn, error or off");
  auto pause = r.time("for", 5min);
  auto turn = ++all->turns;
  auto before = logger->level();
  if (auto i = all->rooms.find(room); i != all->rooms.end())
    before = i->second.before;
  all->rooms[room] = {before, level, turn};
  logger->set_level(level);
  r.later(pause, [all, room, turn] { give_back(*all, room, turn); });
  auto res = levels();
  res.notes.push_back(
    room + " logs at " + text_of(level) + " for "
    + std::to_string(
      std::chrono::duration_cast<std::chrono::seconds>(pause).count())
    + " s, then at " + text_of(before) + " again");
  return res;
}

} // namespace

void add_log_command(registry& to) {
  shell_command x;
  x.name = "log";
  x.needs = role::operate;
  x.usage = "level [ROOM=LEVEL]";
  x.sentence = "Levels of the log; one of them changed for a while";
  x.example = "log level actors=debug --for 5m";
  x.arguments_min = 1;
  x.arguments_max = 2;
  x.options = {{"for", option::type::time, 1'000'000'000, 3'600'000'000'000,
                "How long the level stays; 5m if not given"}};
  x.run = [all = std::make_shared<lent_levels>()](
            const request& r, const reply_ptr<table>& answer) {
    if (r.arguments[0] != "level")
      return answer->answer(ended(outcome::usage, "write `log level ...`"));
    answer->answer(r.arguments.size() == 1 ? levels() : change(all, r));
  };
  x.complete = [](std::string_view begin, std::size_t) {
    std::vector<std::string> res{"level"};
    for (auto& row : levels().rows)
      res.push_back(row[0] + "=");
    std::erase_if(res, [&](auto& word) { return !word.starts_with(begin); });
    return res;
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
