#pragma once

// Additional precompiled headers for cold code, which is the code that is
// compiled without optimization.

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

#include <random>
