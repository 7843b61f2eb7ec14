// The components that the intro does not show. They are one download.

import ActionBar from "../parts/actions/ActionBar.svelte";
import ActionGrid from "../parts/actions/ActionGrid.svelte";
import ActionMenu from "../parts/actions/ActionMenu.svelte";
import AllControls from "./AllControls.svelte";
import BottomTabs from "./BottomTabs.svelte";
import ChapterBar from "../parts/account/ChapterBar.svelte";
import Drawer from "../parts/drawers/Drawer.svelte";
import DrawerTabs from "./DrawerTabs.svelte";
import EventTrack from "../parts/playback/EventTrack.svelte";
import FoldedColumn from "./FoldedColumn.svelte";
import Headline from "../parts/headline/Headline.svelte";
import OtherRuns from "../parts/share/OtherRuns.svelte";
import LazyPanel from "../parts/inspector/LazyPanel.svelte";
import LazyTiming from "./LazyTiming.svelte";
import LogMatrix from "../parts/log/LogMatrix.svelte";
import MemberStepper from "../parts/actions/MemberStepper.svelte";
import Narration from "./Narration.svelte";
import OpenedRun from "../parts/share/OpenedRun.svelte";
import PhoneTime from "./PhoneTime.svelte";
import RulesPicker from "../parts/actions/RulesPicker.svelte";
import ShareBox from "../parts/share/ShareBox.svelte";
import StartOverAsk from "../parts/actions/StartOverAsk.svelte";
import StoryStep from "../parts/story/StoryStep.svelte";
import TimeBar from "./TimeBar.svelte";
import UnsavedRun from "../parts/playback/UnsavedRun.svelte";
import WatchColumn from "./WatchColumn.svelte";
import LogCard from "./LogCard.svelte";
import LegendButton from "../parts/legend/LegendButton.svelte";

export default {
  ActionBar,
  ActionGrid,
  ActionMenu,
  AllControls,
  BottomTabs,
  ChapterBar,
  Drawer,
  DrawerTabs,
  EventTrack,
  FoldedColumn,
  Headline,
  OtherRuns,
  LazyPanel,
  LazyTiming,
  LegendButton,
  LogCard,
  LogMatrix,
  MemberStepper,
  Narration,
  OpenedRun,
  PhoneTime,
  RulesPicker,
  ShareBox,
  StartOverAsk,
  StoryStep,
  TimeBar,
  UnsavedRun,
  WatchColumn,
};
